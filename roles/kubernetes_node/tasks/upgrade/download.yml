---
# The running version is not affected. Unpacking images loads a host and slows its API server, so control plane nodes go one at a time.
- name: Stage the new version
  throttle: "{{ 1 if inventory_hostname in kubernetes_node_control_planes | map(attribute='name') else 0 }}"
  block:
    - name: Download the binaries
      holdfast.platform.artifact:
        state: fetched
        names: [kubernetes]
        url: "{{ kubernetes_node_mirror_url }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"

    - name: Preload the images
      ansible.builtin.import_tasks: main/images.yml
