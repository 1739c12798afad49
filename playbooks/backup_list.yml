---
# Read-only: the backups in each repository, with their recovery windows. docs/operations/backup.md
#   site_service: only these services, with each of their backups    site_result_file: write the result there as JSON
- name: Backups
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Find the hosts that can read the backups
      holdfast.platform.backup_list:
        operation: locate
        services: "{{ site_service | default([], true) }}"
      register: backup_list_located

    - name: Read the backup repositories
      holdfast.platform.backup_list:
        operation: collect
        services: "{{ site_service | default([], true) }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['backup_list_located', 'host']))) }}"
      when: backup_list_located.host.clusters | length > 0 or backup_list_located.host.error | length > 0
      register: backup_list_collected

    - name: Merge the lists of all members
      holdfast.platform.backup_list:
        operation: report
        services: "{{ site_service | default([], true) }}"
        survey: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'backup_list_collected') | map(attribute='host', default={}))) }}
      run_once: true
      register: backup_list_reported

    - name: Show the backups
      ansible.builtin.debug:
        msg: "{{ backup_list_reported.lines }}"
      when: backup_list_reported.lines | length > 0
      run_once: true
