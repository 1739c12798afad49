---
# Tests that outages reach the pager, with the rules' real delays. The `prometheus` scenario covers the rest of this site.
scenario:
  name: alerts
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/monitoring
  env:
    HOLDFAST_SITE: monitoring
