---
# Only the etcd leader takes the backup.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: copied.yml
  vars:
    copied_service: kubernetes
    copied_figures: [revision, keys]
