---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: rabbitmq
    defaults: {unit: "{{ __rabbitmq_unit }}", effect: restart}
    files: "{{ __rabbitmq_files }}"
    directories:
      # The package makes the service user the owner, but write access here controls what root's commands read.
      /etc/rabbitmq: {owner: root, group: rabbitmq, mode: "0755"}
    validate: [["{{ __rabbitmq_scripts }}/check"]]
  register: __rabbitmq_bundle
