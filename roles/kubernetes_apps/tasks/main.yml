---
- name: Require a control plane node
  ansible.builtin.fail:
    msg: "kubernetes_apps: add this service only to pools with the service kubernetes"
  when: "'kubernetes' not in group_names"

- name: Install Helm
  holdfast.platform.artifact:
    names: [helm]
    url: "{{ kubernetes_apps_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"

- name: Reconcile the credentials and releases
  ansible.builtin.import_tasks: main/reconcile.yml
