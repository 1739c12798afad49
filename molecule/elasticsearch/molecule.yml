---
# Elasticsearch across three zones: the cluster bootstraps, and an application indexes and searches over TLS.
scenario:
  name: elasticsearch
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
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/elasticsearch
  env:
    HOLDFAST_SITE: elasticsearch
