---
# The tests start a receiver on the lab machine, which is the gateway of each zone. Short intervals keep the tests fast.
pager: "http://{{ address | regex_replace('[0-9]+$', '1') }}:9199"
pager_login: &login
  http_config: {authorization: {credentials: "{{ lookup('holdfast.platform.secret', 'alertmanager/pager') }}"}}
alertmanager_receivers:
  - name: pager
    webhook_configs: [{url: "{{ pager }}/pager", <<: *login}]
  - name: pulse
    webhook_configs: [{url: "{{ pager }}/pulse", <<: *login}]
alertmanager_heartbeat: pulse
alertmanager_group_wait: 5s
alertmanager_group_interval: 15s
