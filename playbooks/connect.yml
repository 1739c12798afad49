---
# Read-only, and contacts no host: the client connection settings of a service. docs/operations/status.md
#   site_service: the service    connect_user: the user    connect_show_password=true: include the password
#   site_result_file: write the result there as JSON, and print nothing
- name: Connection settings
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Look up the connection settings
      holdfast.platform.connection_settings:
        service: "{{ site_service | default([], true) }}"
        user: "{{ connect_user | default('') }}"
        show_password: "{{ connect_show_password | default(false, true) }}"
      run_once: true
      register: connect_found

    - name: Show the connection settings
      ansible.builtin.debug:
        msg: "{{ connect_found.lines }}"
      when: connect_found.lines | length > 0
      run_once: true
