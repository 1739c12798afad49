---
# Backups of a kubeadm cluster, restores, and replaced control plane nodes.
scenario:
  name: kubernetes_recovery
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
