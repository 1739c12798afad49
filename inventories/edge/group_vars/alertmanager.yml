---
# The tests start a receiver on the same hosts. Short intervals keep the tests fast.
pager: &pager
  http_config: {authorization: {credentials: "{{ lookup('holdfast.platform.secret', 'alertmanager/pager') }}"}}
alertmanager_receivers:
  - name: pager
    webhook_configs: [{url: "http://127.0.0.1:9199/pager", <<: *pager}]
  - name: pulse
    webhook_configs: [{url: "http://127.0.0.1:9199/pulse", <<: *pager}]
alertmanager_heartbeat: pulse
alertmanager_group_wait: 5s
alertmanager_group_interval: 15s
