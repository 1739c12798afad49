---
# The token that Alertmanager sends to a receiver, and the password for user logins at the edge.
site_secrets:
  alertmanager: {pager: {}}
  nginx: {office: {rotation: alternate}}
