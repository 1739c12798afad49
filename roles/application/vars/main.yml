---
__application_spec: "{{ lookup('holdfast.platform.application', application_name, 'spec') }}"
__application_declared: "{{ lookup('holdfast.platform.application', application_name, 'declared') }}"
__application_logins: "{{ lookup('holdfast.platform.application', application_name, 'logins') }}"
__application_pki: /etc/holdfast/pki/{{ application_name }}
__application_hosts: "{{ lookup('holdfast.platform.hosts', application_name) }}"
__application_address: "{{ (__application_hosts | selectattr('name', 'equalto', inventory_hostname) | first).address }}"
# The hosts on which a step of this attempt has failed.
__application_failed: "{{ ansible_play_hosts | map('extract', hostvars) | selectattr('__application_failure') }}"
