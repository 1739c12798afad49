---
- name: Validate the members, buckets, policies and users
  ansible.builtin.assert:
    that: [__object_store_problems | length == 0, __object_store_postgresql | length > 0]
    fail_msg: "{{ __object_store_problems or 'site.yml: pools: the object store keeps its metadata in PostgreSQL; add the service postgresql' }}"
    quiet: true
  run_once: true
  any_errors_fatal: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __object_store_packages }}"
    users: [seaweedfs]

# A member with data keeps its version until an upgrade.
- name: Install the binary
  holdfast.platform.artifact:
    names: [seaweedfs]
    url: "{{ object_store_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"
    hold: {seaweedfs: "{{ __object_store_data }}/volume/vol_dir.uuid"}

- name: Issue the certificates
  holdfast.platform.certificate:
    service: object_store
    effects: {seaweedfs-master.service: restart, seaweedfs-volume.service: restart, seaweedfs-filer.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: object_store
    files: "{{ __object_store_files }}"
    directories: "{{ __object_store_directories }}"
  register: __object_store_bundle

# A filer exits if it cannot log in, and the reason would be only in its log.
- name: Check the database login before a filer starts
  ansible.builtin.include_tasks: main/database.yml
  when: __object_store_bundle.effects['seaweedfs-filer.service'] | default('none') == 'restart' and not ansible_check_mode

- name: Start, reload or restart the servers
  holdfast.platform.member:
    service: object_store
    units: "{{ __object_store_units }}"
    effects: "{{ __object_store_bundle.effects }}"
    bundles: [object_store]
    rollback: "{{ __object_store_bundle.rollback }}"
    guard: "{{ __object_store_guard }}"

- name: Reconcile the buckets
  holdfast.platform.object_store_state:
    buckets: "{{ __object_store_site.object_store_buckets }}"
  module_defaults:
    holdfast.platform.object_store_state: "{{ __object_store_admin_access }}"
  run_once: true
