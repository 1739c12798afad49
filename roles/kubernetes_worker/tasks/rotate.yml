---
# The secret's versions determine which CAs the node trusts and which CA signs its kubelet certificates.
- name: Apply the current phase of the cluster CA rotation
  ansible.builtin.import_tasks: main.yml
  when:
    - kubernetes_worker_rotation_phase in ['added', 'switched', 'retired']
    - "'kubernetes/ca' in lookup('holdfast.platform.rotating', 'kubernetes', kubernetes_worker_rotation_phase)"
