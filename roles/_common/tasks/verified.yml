---
# Verifies one service. Problems are collected for the end of the run, so that the host's other services are still verified.
- name: Verify the service and collect its problems
  when: verify_answers | default(true) and verified_service not in verify_triage.skipped_services | default([])
  block:
    - name: Verify the service
      ansible.builtin.include_role:
        name: "{{ verified_role }}"
        tasks_from: verify.yml
  rescue:
    # A host that did not itself run a failed run_once task has no error of its own.
    - name: Save the problems for the final report
      ansible.builtin.set_fact:
        verify_wrong: "{{ verify_wrong | default([]) + __common_reasons }}" # noqa: var-naming[no-role-prefix]
        verify_failed: "{{ verify_failed | default([]) + ([verified_service] if __common_failure else []) }}" # noqa: var-naming[no-role-prefix]
        ansible_failed_result: {}
      vars:
        __common_failure: "{{ ansible_failed_result | default({}, true) }}"
        __common_reasons: >-
          {{ [verified_service ~ ': ' ~ ansible_failed_task.name ~ ': ' ~ (__common_failure.msg | default('failed'))] if __common_failure else [] }}
