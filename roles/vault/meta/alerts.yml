---
groups:
  - name: vault
    rules:
      # Also fires when no member reports the metric.
      - alert: VaultLeaderless
        expr: group(up{job="vault"}) unless on () (vault_core_active{job="vault"} == 1 and on (job, host) up == 1)
        for: 1m
        labels: {severity: critical, service: vault}
        annotations:
          summary: Vault has had no active member for one minute. Logins and reads of secrets fail
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultleaderless

  - name: holdfast/vault/slow
    interval: 1m
    rules:
      - alert: VaultSealed
        expr: up{job="vault"} == 1 unless on (host) vault_core_unsealed{job="vault"} == 1
        for: 5m
        labels: {severity: warning, service: vault}
        annotations:
          summary: "Vault on {{ $labels.host }} is sealed, so it does not count for the quorum"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultsealed

      - alert: VaultAuditFailing
        expr: sum by (host, zone) (increase(vault_audit_log_request_failure{job="vault"}[5m])) > 0
        labels: {severity: warning, service: vault}
        annotations:
          summary: "Vault on {{ $labels.host }} rejects requests, because it can write to neither audit log"
          runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultauditfailing
