---
- name: Restore the cluster from a backup
  ansible.builtin.include_tasks: restore/backup.yml
  when: kubernetes_restore_time not in kubernetes_members | map(attribute='name')

- name: Recover the cluster from the surviving control plane node
  ansible.builtin.include_tasks: restore/member.yml
  when: kubernetes_restore_time in kubernetes_members | map(attribute='name')

- name: Report the restore results
  ansible.builtin.debug:
    var: recorded_metrics
  run_once: true
