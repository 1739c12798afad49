---
# Only the leader takes the snapshot.
- name: Back up the cluster
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: copied.yml
  vars:
    copied_service: consul
    copied_figures: [index, keys]
