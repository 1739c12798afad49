---
# Kafka at two sites. The primary is deployed, and the tests add its standby and fail over between the two.
scenario:
  name: kafka_standby
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kafka_east
  env:
    HOLDFAST_SITE: kafka_east
