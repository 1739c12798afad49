---
# Rotations of a kubeadm cluster's CAs, encryption key and service account key.
scenario:
  name: kubernetes_rotation
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
