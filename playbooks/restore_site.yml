---
# Rebuilds a site on empty hosts from its backups, and resumes if interrupted. docs/operations/site-restore.md
#   site_restore_time: the point in time    site_restore_failed_at: when the site was lost, for RTO and RPO
#   site_plan_only: prepare the hosts and stop after the plan    site_result_file: write the result there as JSON
- name: Check the hosts and the backups
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  any_errors_fatal: true
  tags: [always]
  tasks:
    - name: Look for data and for an unfinished restore
      holdfast.platform.site_restore:
        operation: inspect
      register: site_restore_inspected

    - name: Refuse hosts with data, and missing secrets
      holdfast.platform.site_restore:
        operation: check
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['site_restore_inspected', 'host']))) }}"
      run_once: true
      register: site_restore_checked

    - name: Check that the off-site bucket has backups of this site
      ansible.builtin.import_tasks: tasks/offsite_bucket.yml
      vars: {offsite_operation: require}

- name: Run the preflight checks
  ansible.builtin.import_playbook: parts/preflight.yml

- name: Restore and deploy every service
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'restore_site') }}"
