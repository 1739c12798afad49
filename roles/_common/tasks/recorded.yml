---
# Records an operation's start and outcome in the audit log, on every exit path that Ansible allows. A run that is killed, or that loses all of its
# hosts, leaves a start record without an end record.
- name: Record the start of the operation
  holdfast.platform.evidence:
    operation: "{{ recorded_operation }}"
    service: "{{ recorded_service }}"
    outcome: started
    hosts: "{{ ansible_play_hosts_all }}"
  register: __common_started
  run_once: true

# A backup or a drill drops an unreachable host here, before `run_once` can choose it. Other operations decide for themselves: removing a dead
# member is not a failure.
- name: Witness the start record on the hosts
  holdfast.platform.evidence:
    state: witnessed
  ignore_unreachable: "{{ recorded_operation not in ['backup', 'drill'] }}"
  register: __common_witnessed

- name: Reset the facts of the previous operation
  ansible.builtin.set_fact:
    recorded_metrics: {}  # noqa: var-naming[no-role-prefix]
    recorded_figures: {}  # noqa: var-naming[no-role-prefix] - the deprecated name
    __common_follower: {}
    __common_failed: ""

# Members are stopped on purpose, one at a time, and the operator is watching the run. If the run is killed, the silence expires.
- name: Silence the service's alerts
  ansible.builtin.include_tasks: silenced.yml
  when: &silenced recorded_operation in ['upgrade', 'restore', 'remove']
  vars: &silence
    silenced_labels: {service: "{{ recorded_service }}"}
    silenced_why: "{{ recorded_operation }}"

- name: Run the operation and capture any failure
  block:
    - name: Run the operation
      ansible.builtin.include_role:
        name: "{{ recorded_role }}"
        tasks_from: "{{ recorded_operation }}.yml"
  rescue:
    - name: Save the cause of the failure
      ansible.builtin.set_fact:
        __common_failed: >-
          {{ (ansible_failed_task | default({'name': recorded_operation})).name }}: {{ (ansible_failed_result | default({})).msg | default('failed') }}

- name: Expire the silence of the service's alerts
  ansible.builtin.include_tasks: silenced.yml
  when: *silenced
  vars:
    <<: *silence
    silenced_state: absent

- name: Record the end of the operation
  holdfast.platform.evidence:
    id: "{{ __common_started.id }}"
    operation: "{{ recorded_operation }}"
    service: "{{ recorded_service }}"
    outcome: "{{ 'failed' if __common_reasons else 'succeeded' }}"
    hosts: "{{ ansible_play_hosts_all }}"
    metrics: >-
      {{ ansible_play_hosts | map('extract', hostvars, 'recorded_figures') | combine(ansible_play_hosts | map('extract', hostvars, 'recorded_metrics')) }}
    reasons: "{{ __common_reasons }}"
    unreachable: "{{ (ansible_play_hosts_all | difference(ansible_play_hosts) | difference(__common_reasons)) | union(__common_unreachable) }}"
  vars:
    __common_unreachable: >-
      {{ ansible_play_hosts_all | map('extract', hostvars) | selectattr('__common_witnessed.unreachable', 'defined')
      | selectattr('__common_witnessed.unreachable') | map(attribute='inventory_hostname') }}
    __common_participants: "{{ ansible_play_hosts_all | map('extract', hostvars) | selectattr('__common_failed', 'defined') }}"
    __common_reasons: >-
      {{ dict(__common_participants | map(attribute='inventory_hostname') | zip(__common_participants | map(attribute='__common_failed')))
      | dict2items | selectattr('value') | items2dict }}
  run_once: true

- name: Witness the end record on the hosts
  holdfast.platform.evidence:
    state: witnessed
  ignore_unreachable: true

- name: Pass the cause of a failure to the caller
  ansible.builtin.set_fact:
    recorded_failure: "{{ __common_failed }}"  # noqa: var-naming[no-role-prefix]
  when: recorded_continue | default(false) | bool

- name: Fail the hosts on which the operation failed
  ansible.builtin.fail:
    msg: "{{ recorded_operation }} of {{ recorded_service }} failed on this host; the audit log records it as operation {{ __common_started.id }}"
  when: __common_failed | length > 0 and not recorded_continue | default(false) | bool
