---
# Fills the controller's mirror with the artifacts that hosts install and their distribution does not package. docs/artifacts.md
#   mirror_source: release (default), or build for a lab    mirror_names: the artifacts (default: all in the lock file)
#   mirror_state: filled, or listed to only show the source of each artifact    mirror_directory, mirror_lock
- name: Mirror
  hosts: localhost
  connection: local
  gather_facts: false
  tags: [always]
  tasks:
    - name: Fill the mirror
      holdfast.platform.mirror:
        state: "{{ mirror_state | default('filled') }}"
        source: "{{ mirror_source | default('release') }}"
        names: "{{ mirror_names | default([]) }}"
        architecture: "{{ mirror_architecture | default(omit) }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      register: mirror_filled

    - name: Show the artifacts in the mirror
      ansible.builtin.debug:
        msg: "{{ mirror_filled.table }}"
