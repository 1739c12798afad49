---
- name: Validate the mirrored registries
  ansible.builtin.assert:
    that: __kubernetes_node_invalid | length == 0
    fail_msg: "kubernetes_node_mirrored_registries ({{ __kubernetes_node_invalid | join(', ') }}): write only a registry's host name, such as quay.io"
    quiet: true
  vars:
    __kubernetes_node_invalid: "{{ __kubernetes_node_mirrored | reject('match', '[a-z0-9][a-z0-9.-]*(:[0-9]+)?$') }}"

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __kubernetes_node_packages + (__kubernetes_node_control_packages if __kubernetes_node_is_control else []) }}"
    requires: "{{ __kubernetes_node_requires }}"

- name: Install the binaries
  holdfast.platform.artifact:
    names: "{{ __kubernetes_node_artifacts }}"
    images: "{{ kubernetes_node_images }}"
    hold: {kubernetes: "{{ __kubernetes_node_joined }}"}
    url: "{{ kubernetes_node_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"
  register: __kubernetes_node_binaries

- name: Report binaries that are held at their installed version
  ansible.builtin.debug:
    msg: >-
      this node joined its cluster with Kubernetes {{ __kubernetes_node_binaries.held.kubernetes }} and stays at that version; the lock file specifies
      {{ lookup('holdfast.platform.artifact', 'kubernetes') }}
  when: __kubernetes_node_binaries.held | length > 0

- name: Apply the configuration
  holdfast.platform.bundle:
    name: kubernetes_node
    files: "{{ __kubernetes_node_files | combine(__kubernetes_node_mirror_files, __kubernetes_node_registry_files) }}"
    directories: {/etc/kubernetes/manifests: {mode: "0700"}}      # without it, a worker's kubelet logs an error every second
    validate:
      - [/usr/sbin/haproxy, -c, -q, -f, /etc/haproxy/kubernetes.cfg]
      - [/usr/local/bin/containerd, --config, /etc/containerd/config.toml, config, dump]
      - [/bin/sh, -c, "{{ __kubernetes_node_kubelet_check }}"]
  register: __kubernetes_node_bundle

# Until the node joins a cluster, the kubelet has no configuration and systemd keeps restarting it. kubeadm expects this crash loop.
- name: Start or restart the units
  holdfast.platform.member:
    service: kubernetes_node
    units: "{{ __kubernetes_node_units }}"
    effects: "{{ __kubernetes_node_bundle.effects | combine(__kubernetes_node_binary_effects) }}"
    bundles: [kubernetes_node]

- name: Preload the missing images
  ansible.builtin.import_tasks: main/images.yml
  when: __kubernetes_node_binaries.missing_images | length > 0
