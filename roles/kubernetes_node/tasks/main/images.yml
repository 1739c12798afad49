---
- name: Preload the images
  holdfast.platform.images:
    names: "{{ kubernetes_node_images }}"
    pull: "{{ kubernetes_node_pull }}"
    url: "{{ kubernetes_node_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"
