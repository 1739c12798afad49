---
- name: Validate the models, the users and the environment
  ansible.builtin.assert:
    that: query('holdfast.platform.ollama_models', __ollama_declared) | length == ollama_models | length
    quiet: true
  any_errors_fatal: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __ollama_packages }}"
    users: [ollama]

- name: Install Ollama
  holdfast.platform.artifact:
    names: [ollama]
    unpack: true
    url: "{{ ollama_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"

- name: Issue the certificate
  holdfast.platform.certificate:
    service: ollama
    effects: {holdfast-ollama-proxy.service: reload}

- name: Give clients time to switch to the new key
  ansible.builtin.wait_for:
    timeout: "{{ ollama_rotation_drain | holdfast.platform.typed('ollama_rotation_drain') }}"
  when: lookup('holdfast.platform.credentials', __ollama_site_users.values() | list, phase='retired') | length > 0
  run_once: true

- name: Apply the configuration
  holdfast.platform.bundle:
    name: ollama
    files: "{{ __ollama_files }}"
    directories: {/var/lib/ollama: {owner: ollama, group: ollama, mode: "0700"}}
    validate: [[haproxy, -c, -q, -f, /etc/ollama/haproxy.cfg]]
  register: __ollama_bundle

- name: List the models through the proxy
  ansible.builtin.import_tasks: main/list.yml

- name: Note whether the member is serving
  ansible.builtin.set_fact:
    __ollama_is_serving: "{{ __ollama_listed.status | default(0) in [200, 401] }}"

# These come first, because the guard lets no member restart while another is down. Their proxy starts once they have all models.
- name: Start the members that are down
  when: not __ollama_is_serving
  block:
    - name: Start the server
      holdfast.platform.member:
        service: ollama
        units: [ollama.service]
        effects: "{{ __ollama_bundle.effects | dict2items | selectattr('key', 'equalto', 'ollama.service') | items2dict }}"
        ready: {url: "http://{{ __ollama_server }}/"}
        guard: "{{ __ollama_guard }}"
        only_if_down: true
      register: __ollama_server_started

    - name: Install the models of a member that was down
      ansible.builtin.include_tasks: main/models.yml
      when: not ansible_check_mode

    - name: Start the proxy
      holdfast.platform.member: &member
        service: ollama
        units: "{{ __ollama_units }}"
        effects: >-
          {{ __ollama_bundle.effects | combine({} if __ollama_server_started.deferred | default(true) else {'ollama.service': 'none'}) }}
        bundles: [ollama]
        rollback: "{{ __ollama_bundle.rollback }}"
        ready: {url: "{{ __ollama_url }}/", ca: "{{ __ollama_pki }}/ca.crt"}
        guard: "{{ __ollama_guard }}"
      args: {only_if_down: true}
      register: __ollama_started

- name: Update the running members one at a time
  holdfast.platform.member: *member
  when: __ollama_started.deferred | default(true)
  throttle: 1

- name: Show the models that would change
  ansible.builtin.debug:
    msg: "{{ dict(__ollama_due | map(attribute='name') | zip(__ollama_due | map(attribute='action'))) }}"
  when: ansible_check_mode and __ollama_due | length > 0
  changed_when: true

- name: Update the models
  ansible.builtin.include_tasks: main/models.yml
  when: not ansible_check_mode and __ollama_is_serving and __ollama_due | length > 0
