---
# The nodes of a kubeadm cluster: images, container runtimes, network policies and existing host configuration.
scenario:
  name: kubernetes_node
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
