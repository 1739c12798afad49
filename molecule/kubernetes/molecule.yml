---
# A kubeadm cluster across three zones: bootstrap, reconciliation, workload traffic and restore from a backup.
scenario:
  name: kubernetes
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
