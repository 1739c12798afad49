---
# The site `full`: check mode completes on empty hosts, and reports no change on deployed hosts.
scenario:
  name: site_check_mode
  test_sequence: [create, prepare, check, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
  playbooks:
    side_effect: ../shared/unchanged_in_check_mode.yml
