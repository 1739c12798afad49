---
- name: Validate the Elasticsearch variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Check the host requirements and pin the version
  holdfast.platform.packages:
    names: "{{ __elasticsearch_packages }}"
    before: "{{ __elasticsearch_before_packages }}"
    repository: "{{ __elasticsearch_repository }}"
    pins: {elasticsearch: "{{ __elasticsearch_pin }}"}
    requires: "{{ __elasticsearch_requires }}"
    defer: true
  register: __elasticsearch_host

- name: Install the missing packages
  ansible.builtin.include_tasks: main/install.yml
  when: __elasticsearch_host.missing | length > 0

# Elasticsearch reloads these files automatically. The exporter reads the CA only at startup.
- name: Issue the certificates
  holdfast.platform.certificate:
    service: elasticsearch
    directory: "{{ __elasticsearch_pki }}"
    trust_effects: "{{ {__elasticsearch_exporter: 'restart'} if __elasticsearch_exported else {} }}"

- name: Configure Elasticsearch
  ansible.builtin.import_tasks: main/configure.yml
