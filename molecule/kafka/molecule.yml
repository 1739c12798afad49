---
# Kafka across three zones. The site is inventories/kafka.
scenario:
  name: kafka
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kafka
  env:
    HOLDFAST_SITE: kafka
