---
- name: Check the server and its proxy
  holdfast.platform.host_health:
    units: "{{ __ollama_units }}"
    urls: [{url: "{{ __ollama_url }}/", ca: "{{ __ollama_pki }}/ca.crt", failure_message: Ollama does not respond}]

- name: List the models through the proxy
  ansible.builtin.import_tasks: main/list.yml

- name: Check the models
  ansible.builtin.assert:
    that: __ollama_listed.status == 200 and __ollama_due | length == 0
    fail_msg: >-
      {{ __ollama_due | map(attribute='problem') | join('; ') if __ollama_listed.status == 200
         else 'listing the models returned status ' ~ __ollama_listed.status ~ '; deploy ollama' }}
    quiet: true

# A registry may have changed a tag between the pulls of two hosts.
- name: Check that all members have the same version of each model
  ansible.builtin.assert:
    that: __ollama_mixed | length == 0
    fail_msg: "the members have different versions of {{ __ollama_mixed | join(', ') }}; set its `digest` in ollama_models, and deploy"
    quiet: true
  run_once: true
  vars:
    __ollama_versions: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['__ollama_listed', 'json', 'models']) | flatten | groupby('name') }}
    __ollama_mixed: >-
      {{ __ollama_versions | map('first') | zip(__ollama_versions | map('last') | map('map', attribute='digest') | map('unique') | map('length'))
         | selectattr('1', 'gt', 1) | map('first') }}
