---
# The etcd of databases and control planes of Kubernetes on the same hosts, and a network plugin of the site's own.
scenario:
  name: shared_hosts
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/shared_hosts
  env:
    HOLDFAST_SITE: shared_hosts
