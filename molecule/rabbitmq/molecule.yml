---
# RabbitMQ across three zones: it forms, loses members and whole hosts, takes settings, and refuses bad ones.
scenario:
  name: rabbitmq
  # Check mode and second runs are covered by the scenarios `smoke`, `full` and `site`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
