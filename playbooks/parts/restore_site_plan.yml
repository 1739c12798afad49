---
- name: Plan
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tasks:
    - name: Find the hosts that can read the backups
      holdfast.platform.backup_list:
        operation: locate
        services: "{{ site_restore_checked.listed }}"
      when: site_restore_checked.listed | length > 0
      register: site_restore_located

    - name: Read the backup repositories
      holdfast.platform.backup_list:
        operation: collect
        services: "{{ site_restore_checked.listed }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['site_restore_located', 'host']))) }}"
      when: site_restore_checked.listed | length > 0
      register: site_restore_collected

    - name: Select a backup for each service
      holdfast.platform.site_restore:
        operation: plan
        journal: "{{ site_restore_checked.journal }}"
        survey: >-
          {{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'site_restore_collected') | map(attribute='host', default={}))) }}
      run_once: true
      register: site_restore_planned

    - name: Show the plan
      ansible.builtin.debug:
        msg: "{{ site_restore_planned.lines }}"
      when: site_restore_planned.lines | length > 0
      run_once: true

    - name: Stop after the plan
      ansible.builtin.meta: end_play
      when: ansible_check_mode or site_plan_only | default(false) | bool

    - name: Record the start of the operation
      holdfast.platform.evidence:
        operation: restore
        service: site
        outcome: started
        hosts: "{{ ansible_play_hosts_all }}"
      run_once: true
      register: site_restore_recorded

    - name: Save the plan on every host
      holdfast.platform.site_restore:
        operation: save
        journal: "{{ site_restore_planned.journal }}"
