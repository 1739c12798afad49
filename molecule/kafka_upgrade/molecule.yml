---
# Kafka 4.3 to 4.4 under writes. The site is inventories/kafka.
scenario:
  name: kafka_upgrade
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kafka
        - --extra-vars=kafka_version=4.3.2
  env:
    HOLDFAST_SITE: kafka
