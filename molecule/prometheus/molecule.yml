---
# A pair of servers in two zones asks all services of a small site. Its site is inventories/monitoring.
scenario:
  name: prometheus
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/monitoring
  env:
    HOLDFAST_SITE: monitoring
