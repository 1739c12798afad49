---
- name: Log in to Grafana and check the dashboards
  ansible.builtin.uri:
    url: "{{ __grafana_url }}/api/search?tag=holdfast"
    url_username: admin
    url_password: "{{ lookup('holdfast.platform.secret', 'grafana/admin') }}"
    force_basic_auth: true
    ca_path: "{{ __grafana_pki }}/ca.crt"
  register: __grafana_search
  failed_when: __grafana_search.status != 200 or __grafana_search.json | length < grafana_dashboards | length
