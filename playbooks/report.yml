---
# Read-only: backups, proven restores and the ages of secrets and certificates, as one self-contained HTML page. docs/operations/report.md
#   report_file: where to write the page    report_targets: the RTO and RPO targets    status_timeout: seconds until a host counts as unreachable
- name: Report
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Collect the status of each host
      holdfast.platform.status:
        timeout: "{{ status_timeout | default(omit, true) }}"
      register: report_collected

    - name: Find the hosts that can read the backups
      holdfast.platform.backup_list:
        operation: locate
      register: report_located

    - name: Read the backup repositories
      holdfast.platform.backup_list:
        operation: collect
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['report_located', 'host']))) }}"
      when: report_located.host.clusters | length > 0 or report_located.host.error | length > 0
      register: report_repositories

    - name: Read the chain heads of the audit log
      holdfast.platform.evidence:
        state: read
      when: report_collected.host.error | length == 0
      ignore_unreachable: true
      failed_when: false
      register: report_witness

    - name: Read the age of the certificates
      holdfast.platform.certificate_age:
      when: report_collected.host.error | length == 0
      ignore_unreachable: true
      failed_when: false
      register: report_certificates

    - name: Combine the results of each host
      ansible.builtin.set_fact:
        report_host:
          repositories: "{{ report_repositories.host | default({}) }}"
          chains: "{{ report_witness.chains | default({}) }}"
          issued: "{{ report_certificates.issued | default({}) }}"

    - name: List the secrets
      holdfast.platform.rotation:
        state: listed
      failed_when: false
      run_once: true
      register: report_secrets

    - name: Summarize the status of the site
      holdfast.platform.status:
        operation: report
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, ['report_collected', 'host']))) }}"
      run_once: true
      register: report_status

    - name: Write the report
      holdfast.platform.report:
        path: "{{ report_file | default(lookup('env', 'PWD') ~ '/report.html', true) }}"
        targets: "{{ report_targets | default({}) }}"
        status: "{{ report_status.status }}"
        secrets: "{{ report_secrets }}"
        survey: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'report_host'))) }}"
      run_once: true
      register: report_written

    - name: Show the summary and the path of the report
      ansible.builtin.debug:
        msg: "{{ report_written.lines }}"
      run_once: true
