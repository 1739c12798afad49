---
# Neo4j on one host, and its restore onto another. The site is inventories/neo4j.
scenario:
  name: neo4j
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/neo4j
  env:
    HOLDFAST_SITE: neo4j
