---
# The site `full`: check mode on empty hosts and on deployed ones, and the read-only tests of each of its services.
scenario:
  name: site
  test_sequence: [create, prepare, check, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
  playbooks:
    side_effect: ../shared/unchanged_in_check_mode.yml
