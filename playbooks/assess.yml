---
# Read-only, for hosts that Holdfast does not manage yet: what a first deployment would replace, close or bootstrap, what blocks it, and what to do.
- name: Assess the hosts
  hosts: "{{ groups['base'] | default(groups['all'], true) }}"      # the run's other inventories may add unrelated hosts
  strategy: linear
  gather_facts: false
  become: true
  tags: [always]
  tasks:
    - name: Inspect each host
      holdfast.platform.assess:
      register: assess_found

    - name: Report the findings
      holdfast.platform.assess:
        state: reported
        findings: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'assess_found'))) }}"
      run_once: true
