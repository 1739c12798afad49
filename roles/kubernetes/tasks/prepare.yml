---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: kubernetes
    defaults: {unit: null, effect: none}
    files: "{{ __kubernetes_files }}"
  register: __kubernetes_bundle
