---
# The token that Alertmanager sends to the test receiver.
site_secrets:
  alertmanager: {pager: {}}
