---
# A Kubernetes cluster, operated with the `holdfast` command: status, switchover, restart, and a rolling reboot under writes.
scenario:
  name: kubernetes_operations
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
