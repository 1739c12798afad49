---
# Writes a kubeconfig for one person: holdfast kubeconfig anna --group developers --for 12h. No host is contacted.
#   kubeconfig_user: the user name in the cluster         kubeconfig_groups: the user's groups
#   kubeconfig_for: the validity period (default 12h)     kubeconfig_file: the output file (default ./<user>.kubeconfig)
- name: Kubeconfig
  hosts: kubernetes
  strategy: linear
  gather_facts: false
  tasks:
    - name: Check that a user is specified
      ansible.builtin.assert:
        that: kubeconfig_user | default('') | length > 0
        fail_msg: "no user is specified. Pass the user name (holdfast kubeconfig anna)"
        quiet: true
      run_once: true

    - name: Write the kubeconfig
      ansible.builtin.copy:
        content: >-
          {{ query('holdfast.platform.secret', 'kubernetes/ca', version='accepted')
          | holdfast.platform.kubeconfig(kubeconfig_user, dict(names | zip(urls)), kubeconfig_groups | default([]) | holdfast.platform.listed,
          kubeconfig_for | default('12h', true)) }}
        dest: "{{ kubeconfig_file | default(lookup('env', 'PWD') ~ '/' ~ (kubeconfig_user | regex_replace('[^\\w.@-]', '_')) ~ '.kubeconfig') }}"
        mode: "0600"
      vars:
        members: "{{ lookup('holdfast.platform.hosts', 'kubernetes') }}"
        api_port: "{{ lookup('holdfast.platform.port', 'kubernetes', 'api') }}"
        shared: "{{ kubernetes_api_names | default([]) | holdfast.platform.listed }}"
        names: "{{ [shared, members | map(attribute='name') | list] | flatten }}"
        urls: "{{ [shared | map('regex_replace', '^(.*)$', 'https://\\1:' ~ api_port) | list, members | holdfast.platform.endpoints(api_port)] | flatten }}"
      diff: false
      delegate_to: localhost
      run_once: true
      register: kubeconfig_written

    - name: Show the path of the kubeconfig
      ansible.builtin.debug:
        msg: "{{ kubeconfig_written.dest }}"
      run_once: true
