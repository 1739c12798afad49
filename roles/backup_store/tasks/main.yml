---
- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __backup_store_packages }}"
  register: __backup_store_installed

- name: Apply the configuration
  holdfast.platform.bundle:
    name: backup_store
    defaults: {unit: "{{ __backup_store_unit }}", effect: restart}
    files: "{{ __backup_store_files | combine(__backup_store_keys) }}"
    validate:
      - [/usr/sbin/sshd, -t, -f, /etc/holdfast/backup-store/sshd_config]
  register: __backup_store_bundle

- name: Move aside corrupt images whose data loss is confirmed
  ansible.builtin.command:
    argv: "{{ ['/usr/local/lib/holdfast/backup-store', 'give-up'] + __backup_store_confirmed_images }}"
  when: __backup_store_confirmed_images | length > 0
  register: __backup_store_moved_images
  changed_when: __backup_store_moved_images.stdout | length > 0

- name: Start or restart the backup store
  holdfast.platform.member:
    service: backup_store
    units: "{{ __backup_store_units }}"
    effects: "{{ __backup_store_bundle.effects }}"
    bundles: [backup_store]
