---
# Two Prometheus servers in different zones scrape all services of a small site, inventories/monitoring.
scenario:
  name: prometheus
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/monitoring
  env:
    HOLDFAST_SITE: monitoring
