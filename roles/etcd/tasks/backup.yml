---
# The leader takes the backup; the others do nothing.
- name: Back up the etcd cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: copied.yml
  vars:
    copied_service: etcd
    copied_figures: [revision, keys]
