---
minor_changes:
  - consul_state, elasticsearch_state, grafana_teams - when a write is rejected, the error also names the objects that were already changed.
