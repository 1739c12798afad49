---
- name: Check the host's health
  holdfast.platform.host_health:
    units: "{{ __base_units + (['auditd.service'] if base_audit | bool else []) }}"
    failed_units: true
    settings: "{{ base_sysctl_network | combine(base_sysctl_machine) }}"
    certificates: /etc/holdfast/pki
    checks: "{{ __base_checks + (__base_firewall_checks if base_firewall | bool else []) }}"
