---
- name: List the models
  ansible.builtin.uri:
    url: "{{ __ollama_url }}/api/tags"
    headers: {Authorization: "Bearer {{ lookup('holdfast.platform.secret', 'ollama/admin') }}"}
    ca_path: "{{ __ollama_pki }}/ca.crt"
    use_proxy: false
  check_mode: false
  failed_when: false
  no_log: true
  register: __ollama_listed
