---
# Verifies one service, and lets the host's other services be asked although this one is wrong: what is wrong is kept for the end of the run.
- name: Ask the service
  when: verify_answers | default(true) and verified_service not in verify_triage.skipped_services | default([])
  block:
    - name: Verify
      ansible.builtin.include_role:
        name: "{{ verified_role }}"
        tasks_from: verify.yml
  rescue:
    # A host on which a step that runs once did not run itself has no reason of its own.
    - name: Keep what is wrong
      ansible.builtin.set_fact:
        verify_wrong: "{{ verify_wrong | default([]) + __common_reasons }}" # noqa: var-naming[no-role-prefix]
        verify_failed: "{{ verify_failed | default([]) + ([verified_service] if __common_said else []) }}" # noqa: var-naming[no-role-prefix]
        ansible_failed_result: {}
      vars:
        __common_said: "{{ ansible_failed_result | default({}, true) }}"
        __common_reasons: >-
          {{ [verified_service ~ ': ' ~ ansible_failed_task.name ~ ': ' ~ (__common_said.msg | default('failed'))] if __common_said else [] }}
