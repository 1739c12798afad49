---
# Runs on one control plane node, alongside the live cluster.
- name: Select the latest backup
  holdfast.platform.restic:
    settings: "{{ __kubernetes_settings }}"
    operation: select
  run_once: true
  register: __kubernetes_latest

- name: Start the backup in isolation and compare it with the cluster
  holdfast.platform.kubernetes_drill:
    backup: "{{ __kubernetes_latest.chosen }}"
  run_once: true
  register: __kubernetes_drill

- name: Record the results for the audit log
  ansible.builtin.set_fact:
    recorded_metrics: # noqa: var-naming[no-role-prefix]
      "{{ __kubernetes_drill.statistics | combine({'copy': __kubernetes_latest.chosen.id[:8], 'repository': __kubernetes_latest.chosen.repository}) }}"
  when: not ansible_check_mode
  run_once: true

- name: Report the drill results
  ansible.builtin.debug:
    msg: >-
      {{ recorded_metrics.objects }} objects of {{ recorded_metrics.kinds }} kinds, {{ recorded_metrics.secrets }} Secrets decrypted, from backup
      {{ recorded_metrics['copy'] }} in {{ recorded_metrics.repository }}, {{ recorded_metrics.rpo_seconds }} s old | no older objects are missing |
      fetch {{ recorded_metrics.fetch_seconds }} s | API ready after {{ recorded_metrics.recover_seconds }} s | verify
      {{ recorded_metrics.verify_seconds }} s
  when: not ansible_check_mode
  run_once: true
