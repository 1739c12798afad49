---
# The example shop takes orders while a zone fails, every secret and the CA are rotated, and every host reboots.
scenario:
  name: platform
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/platform
  env:
    HOLDFAST_SITE: platform
  playbooks:
    prepare: ../applications/prepare.yml
