---
- name: Check the scrape targets and alert delivery
  holdfast.platform.prometheus_health:
    url: "{{ __prometheus_url }}"
    user: "{{ __prometheus_user }}"
    password: "{{ __prometheus_password }}"
    ca: "{{ __prometheus_pki }}/ca.crt"
    jobs: "{{ __prometheus_expected_targets }}"
    alerts_to: "{{ __prometheus_alertmanagers }}"
    alerts_user: "{{ __prometheus_alertmanager_user }}"
    alerts_password: "{{ __prometheus_alertmanager_password }}"
