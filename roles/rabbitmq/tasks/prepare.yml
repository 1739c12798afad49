---
- name: Validate the declared objects and plugins
  ansible.builtin.assert:
    that: __rabbitmq_problem | length == 0
    fail_msg: "{{ __rabbitmq_problem }}"
    quiet: true
  run_once: true
  vars:
    __rabbitmq_problem: >-
      {{ __rabbitmq_site_vhosts
         | holdfast.platform.rabbitmq_problem(users=__rabbitmq_site_users, definitions=__rabbitmq_definitions, plugins=__rabbitmq_plugins) }}

- name: Check the disk limit and the installed packages
  holdfast.platform.rabbitmq_preflight:
    packages: "{{ __rabbitmq_packages }}"
    disk_free: "{{ __rabbitmq_limits['disk_free_limit.absolute'] | string }}"
  register: __rabbitmq_host

- name: Install the packages
  ansible.builtin.include_tasks: main/install.yml
  when: __rabbitmq_host.missing | length > 0

# A reload clears the server's certificate cache, so it rereads the files.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: rabbitmq
    effects: {rabbitmq-server.service: reload}

- name: Configure RabbitMQ
  ansible.builtin.import_tasks: main/configure.yml
