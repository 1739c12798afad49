---
# Pods get a new value only after it was tested from the cluster. The old value is deleted only after it is rejected there.
- name: Test the new credentials
  holdfast.platform.credentials:
    state: accepted
    credentials: "{{ __kubernetes_apps_new }}"
  when: __kubernetes_apps_new | length > 0
  run_once: true
  vars:
    __kubernetes_apps_new: "{{ lookup('holdfast.platform.credentials', __kubernetes_apps_credentials.logins, phase='verified', version='next') }}"

# The trusted roots change in all three phases of a CA rotation.
- name: Switch the pods to the new credentials
  ansible.builtin.import_tasks: main/reconcile.yml
  when: kubernetes_apps_rotation_phase in ['added', 'switched', 'retired']
  vars:
    __kubernetes_apps_rotating: true

- name: Verify that the old credentials are rejected
  holdfast.platform.credentials:
    state: refused
    credentials: "{{ __kubernetes_apps_old }}"
  when: __kubernetes_apps_old | length > 0
  run_once: true
  vars:
    __kubernetes_apps_old: "{{ lookup('holdfast.platform.credentials', __kubernetes_apps_credentials.logins, phase='retired', version='retired') }}"
