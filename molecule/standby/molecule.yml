---
# Two sites. The primary is deployed, and the tests add its standby and fail over between the two.
scenario:
  name: standby
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/north
  env:
    HOLDFAST_SITE: north
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
