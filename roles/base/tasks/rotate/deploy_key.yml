---
# Every login here opens a new connection. The key file on the controller changes only after the new key works on every host.
- name: Log in with the next or current deploy key
  holdfast.platform.deploy_key:
    state: accepted
    version: "{{ {'verified': 'next'}[base_rotation_phase] | default('current') }}"
  when: base_rotation_phase in ['verified', 'drained']

# Whoever provisioned the host may have put the initial key there.
- name: Remove the old deploy key from the user's authorized_keys
  ansible.builtin.lineinfile:
    path: "~{{ base_deploy_user }}/.ssh/authorized_keys"
    search_string: "{{ lookup('holdfast.platform.public_keys', 'base/deploy_key', version='retired') | first | split | last }}"
    state: absent
  when: base_rotation_phase == 'retired'

- name: Verify that the old deploy key is rejected
  holdfast.platform.deploy_key:
    state: refused
    version: retired
  when: base_rotation_phase == 'retired'
