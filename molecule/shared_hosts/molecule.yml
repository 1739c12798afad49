---
# The databases' etcd and the Kubernetes control plane on the same hosts, with a custom CNI plugin.
scenario:
  name: shared_hosts
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/shared_hosts
  env:
    HOLDFAST_SITE: shared_hosts
