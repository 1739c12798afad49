---
# Rotations of Elasticsearch's API keys, passwords and CA while applications index.
scenario:
  name: elasticsearch_rotation
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/elasticsearch
  env:
    HOLDFAST_SITE: elasticsearch
