---
# The first receiver gets everything that no route matches.
alertmanager_receivers:
  - name: pager
    pagerduty_configs:
      - routing_key: "{{ lookup('holdfast.platform.secret', 'alerts/pager_key') }}"
  - name: mail
    email_configs: [{to: ops@example.org}]
  - name: heartbeat
    webhook_configs:
      - url: https://heartbeat.example.org/north
        http_config:
          authorization: {credentials: "{{ lookup('holdfast.platform.secret', 'alerts/heartbeat_token') }}"}

alertmanager_routes:
  - {receiver: mail, matchers: ['severity="warning"']}

# A service outside the site that pages you when the alert Watchdog stops arriving.
alertmanager_heartbeat: heartbeat

alertmanager_global:
  smtp_smarthost: mail.example.org:587
  smtp_from: alerts@example.org
  smtp_auth_username: alerts
  smtp_auth_password: "{{ lookup('holdfast.platform.secret', 'alerts/smtp_password') }}"
