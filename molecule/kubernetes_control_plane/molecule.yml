---
# The control plane of a kubeadm cluster: reconfiguration, rollback and certificate renewal.
scenario:
  name: kubernetes_control_plane
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
