---
# Centralized logging in Elasticsearch. The site is inventories/logs.
scenario:
  name: logs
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
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/logs
  env:
    HOLDFAST_SITE: logs
