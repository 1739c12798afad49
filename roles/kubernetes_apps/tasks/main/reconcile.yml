---
- name: Deliver the credentials
  holdfast.platform.kubernetes_credentials:
    entries: "{{ __kubernetes_apps_credentials.entries }}"
    ca: "{{ __kubernetes_apps_ca }}"
    timeout: "{{ kubernetes_apps_restart_timeout }}"
  run_once: true

- name: Reconcile the add-ons and releases
  holdfast.platform.helm_releases:
    releases: "{{ kubernetes_apps_releases }}"
    addons: "{{ __kubernetes_apps_addons }}"
    mirror: "{{ kubernetes_apps_chart_mirror }}"
    ca: "{{ __kubernetes_apps_ca }}"
    rotating: "{{ __kubernetes_apps_rotating | default(false) }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  run_once: true
