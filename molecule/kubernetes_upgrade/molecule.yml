---
# A minor upgrade of a kubeadm cluster, then drained and removed nodes.
scenario:
  name: kubernetes_upgrade
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
