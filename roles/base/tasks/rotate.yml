---
# During a CA rotation, a host trusts both roots. Client-only applications find them in /etc/holdfast/ca.crt.
# During an SSH host key rotation, sshd offers two keys of each type, the current one first, and the controller trusts both.
- name: Lock out other controllers
  holdfast.platform.rotation:
    state: fenced
    owner: "{{ item }}"
    take_over: "{{ base_rotation_take_over }}"
  loop: "{{ (__base_rotating + __base_rotating_own) | map('split', '/') | map('first') | unique }}"

- name: Update the trusted roots and SSH host keys for this phase
  ansible.builtin.include_tasks: main.yml
  when: >-
    __base_rotating | length > 0 and base_rotation_phase in ['added', 'retired']
    or __base_rotating_own | length > 0 and base_rotation_phase in ['added', 'switched', 'retired']

- name: Test the SSH host keys
  holdfast.platform.ssh_host_keys:
    state: "{{ {'verified': 'tested', 'drained': 'served', 'retired': 'trimmed'}[base_rotation_phase] }}"
    known_hosts: "{{ base_known_hosts }}"
  when: "'base/ssh_host_keys' in __base_rotating_own and base_rotation_phase in ['verified', 'drained', 'retired']"

- name: Rotate the deploy key
  ansible.builtin.include_tasks: rotate/deploy_key.yml
  when: "'base/deploy_key' in __base_rotating_own and base_deploy_user | length > 0"
