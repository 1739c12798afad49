---
- name: Install and delete models
  module_defaults:
    ansible.builtin.uri: {use_proxy: false, body_format: json}
  block:
    - name: List the server's models
      ansible.builtin.uri: &list
        url: "http://{{ __ollama_server }}/api/tags"
      register: __ollama_listed

    - name: Delete a model
      ansible.builtin.uri:
        url: "http://{{ __ollama_server }}/api/delete"
        method: DELETE
        body: {model: "{{ __ollama_model.name }}"}
      loop: "{{ __ollama_due | selectattr('action', 'equalto', 'delete') }}"
      loop_control: &each {loop_var: __ollama_model, label: "{{ __ollama_model.name }}"}
      changed_when: true

    - name: Pull a model
      ansible.builtin.uri:
        url: "http://{{ __ollama_server }}/api/pull"
        method: POST
        body: {model: "{{ __ollama_model.name }}", stream: false}
        timeout: "{{ ollama_pull_timeout | holdfast.platform.typed('ollama_pull_timeout') }}"
      loop: "{{ __ollama_due | selectattr('action', 'equalto', 'pull') }}"
      loop_control: *each
      changed_when: true
      failed_when: false
      register: __ollama_pulled

    - name: Copy a model from the mirror
      ansible.builtin.include_tasks: copy.yml
      loop: "{{ __ollama_due | selectattr('action', 'equalto', 'copy') }}"
      loop_control: *each

    - name: Read the models back
      ansible.builtin.uri: *list
      register: __ollama_listed

    - name: Check that the models are as declared
      ansible.builtin.assert:
        that: __ollama_due | length == 0
        fail_msg: >-
          {{ (__ollama_failed_pulls | map(attribute='json.error', default='') | select | list
              + __ollama_failed_pulls | rejectattr('json', 'defined') | map(attribute='msg') | list
              + __ollama_due | map(attribute='problem') | list) | join('; ') }}
        quiet: true
      vars:
        __ollama_failed_pulls: "{{ __ollama_pulled.results | default([]) | rejectattr('status', 'equalto', 200) }}"
