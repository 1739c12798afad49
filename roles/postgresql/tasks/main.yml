---
- name: Install and configure PostgreSQL
  ansible.builtin.import_tasks: prepare.yml

- name: Clone the other site if it is active
  holdfast.platform.postgresql_standby:
    step: bootstrap
    prefix: "{{ postgresql_etcd_prefix }}{{ postgresql_cluster_name }}/"
    config: "{{ __postgresql_dynamic }}"
  module_defaults: &pair
    holdfast.platform.postgresql_standby: "{{ __postgresql_pair_access if __postgresql_paired else {} }}"
  when: __postgresql_paired and __postgresql_new
  run_once: true
  any_errors_fatal: true
  register: __postgresql_pair

# If no member has data, Patroni bootstraps a new cluster. Prevent that while backups of a previous cluster could still be restored.
- name: Refuse to bootstrap if backups of a previous cluster exist
  holdfast.platform.postgresql_bootstrap_check:
    stanza: "{{ postgresql_cluster_name }}"
    prefix: "{{ postgresql_etcd_prefix }}{{ postgresql_cluster_name }}/"
    offsite: "{{ __postgresql_repositories | length if __postgresql_offsite else 0 }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
    guard: "{{ __postgresql_guard }}"
  when: __postgresql_new and postgresql_backup_stores | length > 0 and not __postgresql_is_standby

# Any member can become the leader. In check mode, the packages may not be installed yet.
- name: List the locales and extensions on each member
  ansible.builtin.shell: # two commands in one call
    cmd: locale -a; basename --suffix=.control *.control
    chdir: "/usr/share/postgresql/{{ postgresql_version }}/extension"
  changed_when: false
  when:
    - "'/postgresql' in site_adopt | default('') | string"
    - __postgresql_new
  register: __postgresql_available

# A server that Holdfast did not install, which the operator may want to adopt as the first member.
- name: Check for an existing server to adopt
  holdfast.platform.postgresql_adopt:
    adopt: "{{ site_adopt | default([]) }}"
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
    bootstrap: "{{ __postgresql_new }}"
    members: >-
      {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars) | map(attribute='__postgresql_available.stdout_lines', default=[]))) }}
    version: "{{ postgresql_version }}"
    stanza: "{{ postgresql_cluster_name }}"
    bin_dir: "{{ __postgresql_bin }}"
    data_dir: "{{ __postgresql_data }}"
    parameters: "{{ __postgresql_dynamic.postgresql.parameters }}"
    passwords: "{{ __postgresql_passwords }}"
    replication_user: "{{ postgresql_replication_user }}"
    prefix: "{{ postgresql_etcd_prefix }}{{ postgresql_cluster_name }}/"
    guard: "{{ __postgresql_guard }}"
  when: not __postgresql_installed.data
  any_errors_fatal: true

- name: Start or restart the member
  ansible.builtin.import_tasks: main/member.yml

- name: Reconcile Patroni's dynamic configuration
  holdfast.platform.patroni_config:
    urls: "{{ __postgresql_patroni_urls }}"
    ca_path: "{{ __postgresql_pki }}/ca.crt"
    client_cert: "{{ __postgresql_pki }}/postgresql.crt"
    client_key: "{{ __postgresql_pki }}/postgresql.key"
    username: patroni
    password: "{{ postgresql_patroni_password }}"
    config: "{{ __postgresql_dynamic | combine({} if __postgresql_paired else __postgresql_unpaired) }}"
    guard: "{{ __postgresql_guard }}"
  run_once: true

- name: Reconcile the connection to the other site
  holdfast.platform.postgresql_standby:
    step: reconcile
    confirm_data_loss: "{{ site_confirm_data_loss | default([]) }}"
  module_defaults: *pair
  when: __postgresql_paired
  run_once: true
  register: __postgresql_pair

- name: Wait until every member has dropped a lease that was turned off # noqa: no-handler
  holdfast.platform.postgresql_standby:
    step: await_fencing
  module_defaults: *pair
  when: __postgresql_pair is changed

- name: Reconcile the application databases and roles
  ansible.builtin.import_tasks: main/state.yml
  when: not __postgresql_is_standby

- name: Take the initial backups
  holdfast.platform.postgresql_backup:
    due: true
  when: __postgresql_new and postgresql_backup_stores | length > 0 and not __postgresql_is_standby
