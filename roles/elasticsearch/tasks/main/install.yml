---
# A new member gets the cluster's version. Replicas are never allocated to an older member, so a newer one would leave new indices without replicas.
- name: Choose the version to install
  ansible.builtin.import_role:
    name: holdfast.platform._common
    tasks_from: member_version.yml
  vars:
    member_version_package: elasticsearch
    member_version_members: "{{ __elasticsearch_names }}"
    member_version_register: __elasticsearch_host

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ [member_version_choice] + __elasticsearch_packages | reject('equalto', 'elasticsearch') }}"
    before: "{{ __elasticsearch_before_packages }}"
  register: __elasticsearch_installed
