---
# RabbitMQ across three zones: bootstrap, loss of members and hosts, setting changes, and rejection of invalid settings.
scenario:
  name: rabbitmq
  # Check mode and second runs are covered by the scenarios `full` and `site_check_mode`.
  test_sequence: [create, prepare, converge, verify, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/full
  env:
    HOLDFAST_SITE: full
