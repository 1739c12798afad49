---
# Rolling upgrade to the latest package that grafana_version allows. A rerun resumes an interrupted upgrade.
- name: Validate the Grafana variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Upgrade one member at a time
  module_defaults:
    holdfast.platform.upgrade:
      service: grafana
      packages: {grafana: "{{ __grafana_unit }}"}
      units: ["{{ __grafana_unit }}"]
      stops: true # the server reads its frontend and plugins from the package while it runs
      guard: "{{ __grafana_guard }}"
      timeout: "{{ __grafana_start_timeout }}"
  block:
    - name: Download the pinned version
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: fetch_pinned.yml
      vars:
        fetch_pinned_version: "{{ __grafana_pin }}"
        fetch_pinned_repository: "{{ __grafana_repository }}"

    - name: Upgrade each member in turn
      ansible.builtin.import_role:
        name: holdfast.platform._common
        tasks_from: upgrade_in_order.yml
      vars:
        upgrade_in_order_members: "{{ ansible_play_hosts }}"

# The package changes the owner and mode of the files in /etc/grafana.
- name: Reapply the configuration
  ansible.builtin.import_tasks: main.yml
