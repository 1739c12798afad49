---
rule_files: [../../roles/vault/meta/alerts.yml]
evaluation_interval: 1m
tests:
  # The active member is lost, and the other one is sealed. A sealed member keeps a stale series without the cluster's name.
  - interval: 1m
    input_series:
      - {series: 'up{job="vault", host="a1", zone="a"}', values: 1x9 0x10}
      - {series: 'up{job="vault", host="b1", zone="b"}', values: 1x20}
      - {series: 'vault_core_active{job="vault", host="a1"}', values: 1x9}
      - {series: 'vault_core_unsealed{job="vault", host="a1", cluster=""}', values: 0x9}
      - {series: 'vault_core_unsealed{job="vault", host="a1", cluster="one"}', values: 1x9}
      - {series: 'vault_core_unsealed{job="vault", host="b1"}', values: 1x9 0x10}
    alert_rule_test:
      - {eval_time: 9m, alertname: VaultLeaderless, exp_alerts: []}
      - {eval_time: 9m, alertname: VaultSealed, exp_alerts: []}
      - eval_time: 12m
        alertname: VaultLeaderless
        exp_alerts:
          - exp_labels: {severity: critical, service: vault}
            exp_annotations:
              summary: Vault has had no active member for one minute. Logins and reads of secrets fail
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultleaderless
      - eval_time: 16m
        alertname: VaultSealed
        exp_alerts:
          - exp_labels: {severity: warning, service: vault, job: vault, host: b1, zone: b}
            exp_annotations:
              summary: Vault on b1 is sealed, so it does not count for the quorum
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultsealed

  # Both audit logs become unwritable.
  - interval: 1m
    input_series:
      - {series: 'vault_audit_log_request_failure{job="vault", host="a1", zone="a"}', values: 0x5 10+10x5}
    alert_rule_test:
      - {eval_time: 5m, alertname: VaultAuditFailing, exp_alerts: []}
      - eval_time: 8m
        alertname: VaultAuditFailing
        exp_alerts:
          - exp_labels: {severity: warning, service: vault, host: a1, zone: a}
            exp_annotations:
              summary: Vault on a1 rejects requests, because it can write to neither audit log
              runbook_url: https://example.org/holdfast/platform/docs/operations/alerts.md#vaultauditfailing
