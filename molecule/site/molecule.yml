---
# The site `full`: check mode on fresh and on deployed hosts, and the read-only tests of each service.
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
