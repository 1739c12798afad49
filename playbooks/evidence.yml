---
# Read-only: verifies the audit log against the chain heads that the hosts have stored.
- name: Audit log
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"
  strategy: linear
  gather_facts: false
  become: true
  tasks:
    - name: Read the chain heads stored on each host
      holdfast.platform.evidence:
        state: read
      register: evidence_seen
      ignore_unreachable: true

    - name: Verify the audit log and print the latest operations
      holdfast.platform.evidence:
        state: verified
        last: "{{ evidence_last | default(20) }}"
        witnessed: "{{ dict(witnesses | map(attribute='inventory_hostname') | zip(witnesses | map(attribute='evidence_seen.chains'))) }}"
      vars: &witnesses
        witnesses: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('evidence_seen.chains', 'defined') }}"
      run_once: true

    - name: Require a witness
      ansible.builtin.assert:
        that: witnesses | length > 0
        fail_msg: no host is reachable, so the audit log was not checked for truncation or rewriting
        quiet: true
      vars: *witnesses
      run_once: true
