---
# Read-only. Verifies every service on every host, continuing after failures, and ends with the status summary and all failures. Services whose checks
# would only wait for an unreachable host get the quick status check instead.
#   site_service: only these services    status_timeout, status_width, site_result_file: as in status.yml
- name: Check that the hosts are reachable
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Collect the status of each host
      holdfast.platform.status:
        services: "{{ site_service | default([], true) }}"
        timeout: "{{ status_timeout | default(10, true) }}"
      register: verify_collected

    - name: Find the services that depend on unreachable hosts
      holdfast.platform.status:
        operation: triage
        services: "{{ site_service | default([], true) }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['verify_collected', 'host']))) }}"
      run_once: true
      register: verify_triage

    - name: Record the unreachable hosts
      ansible.builtin.set_fact:
        verify_answers: false
        verify_wrong: ["the host is unreachable: {{ verify_collected.host.error }}"]
      when: verify_collected.host.error | length > 0

    - name: Check the off-site bucket without ending the run
      block:
        - name: Check the off-site bucket
          ansible.builtin.import_tasks: tasks/offsite_bucket.yml
          vars:
            offsite_operation: check
            offsite_hosts: "{{ ansible_play_hosts | map('extract', hostvars) | rejectattr('verify_answers', 'defined') | map(attribute='inventory_hostname') }}"
      rescue:
        - name: Save the problem for the final report
          ansible.builtin.set_fact:
            verify_wrong: "{{ verify_wrong | default([]) + ['off-site bucket: ' ~ offsite_result.msg | default('the check failed')] }}"

- name: Verify every service
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'verify') }}"

- name: Summary
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Summarize the status of the site
      holdfast.platform.status:
        operation: report
        services: "{{ site_service | default([], true) }}"
        survey: "{{ dict(ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars, ['verify_collected', 'host']))) }}"
        width: "{{ status_width | default(omit, true) }}"
        failures: "{{ dict(verify_failing | map(attribute='inventory_hostname') | zip(verify_failing | map(attribute='verify_failed'))) }}"
        skipped: "{{ verify_triage.skipped_services }}"
      vars:
        verify_failing: "{{ ansible_play_hosts_all | map('extract', hostvars) | selectattr('verify_failed', 'defined') }}"
      run_once: true
      register: verify_reported

    - name: Show the status
      ansible.builtin.debug:
        msg: "{{ verify_reported.lines }}"
      when: verify_reported.lines | length > 0
      run_once: true

- name: Failures
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  tasks:
    - name: Report the failures of each host
      ansible.builtin.fail:
        msg: "{{ ['Each cause is shown above, at the task that failed. The last failure of each service:'] + verify_wrong }}"
      when: verify_wrong is defined
