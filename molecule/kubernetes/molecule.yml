---
# A kubeadm cluster across three zones: it forms, keeps what is declared, carries traffic, and comes back from a copy.
scenario:
  name: kubernetes
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
