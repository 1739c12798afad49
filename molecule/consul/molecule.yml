---
# Consul across three zones: bootstrap, leader failover, quorum protection, and restore from a backup.
# The binary is built if this machine lacks it: `make mirror NAMES=consul` takes a few minutes.
scenario:
  name: consul
  test_sequence:
    - create
    - prepare
    - converge
    - side_effect ../shared/unchanged.yml
    - side_effect ../shared/unchanged_in_check_mode.yml
    - verify
    - side_effect
    - destroy
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/consul
  env:
    HOLDFAST_SITE: consul
