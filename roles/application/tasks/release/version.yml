---
- name: Fetch the artifact and run the gates
  holdfast.platform.application:
    name: "{{ application_name }}"
    step: fetch
    release: "{{ __application_wanted }}"
    gates: {cosign_key: "{{ application_cosign_key }}", trivy: "{{ application_trivy }}", checkov: "{{ application_checkov | bool }}"}
  run_once: true
  register: __application_fetched

- name: Release the artifact
  ansible.builtin.import_tasks: attempt.yml
  vars:
    __application_release: "{{ __application_fetched.release }}"
