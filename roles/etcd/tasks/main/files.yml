---
- name: Apply the configuration
  holdfast.platform.bundle:
    name: etcd
    defaults: {unit: "{{ __etcd_unit }}", effect: restart}
    files: "{{ __etcd_files }}"
    # The package does not change the owner of an existing parent directory, and a mount point belongs to root.
    directories: "{{ dict([__etcd_data | dirname, __etcd_data] | product([{'owner': 'etcd', 'group': 'etcd', 'mode': '0700'}])) }}"
  register: __etcd_bundle
