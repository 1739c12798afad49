---
- name: Upgrade the member
  when: inventory_hostname == __jaeger_member
  any_errors_fatal: true # the remaining members keep the old binary
  block:
    - name: Activate the new binary
      holdfast.platform.artifact:

    - name: Restart the member
      holdfast.platform.member:
        service: jaeger
        units: ["{{ __jaeger_unit }}"]
        effects: "{{ {__jaeger_unit: 'restart'} }}"
        ready: "{{ __jaeger_ready }}"
        guard: "{{ __jaeger_guard }}"
      when: __jaeger_outdated

    - name: Verify the member
      ansible.builtin.import_tasks: ../verify.yml
      vars:
        jaeger_verify_ui: false
