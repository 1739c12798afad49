---
# The site `full`, for `.ci/run`: deploy, 0 changed, verify.
scenario:
  name: full
  test_sequence: [create, prepare, converge, side_effect, verify, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
  playbooks:
    side_effect: ../shared/unchanged.yml
