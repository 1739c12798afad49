---
# New values for secrets, without an outage, and from wherever an earlier run was stopped:
# rotate_secret names one or several (postgresql/orders,postgresql/reporting), rotate_due=true takes all whose time has come,
# rotate_lost names a host that somebody may have broken into, and takes all that it knows,
# rotate_abort=true goes back to the old values.
- name: Begin
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  vars: &vars
    rotate_forward: "{{ rotate_begun.rotations | rejectattr('back') | length > 0 }}"
  tasks:
    - name: Say what to rotate
      ansible.builtin.assert:
        that: (rotate_secret | default('') ~ rotate_lost | default('')) | length > 0 or rotate_due | default(false) | bool
        fail_msg: "rotate_secret: name a secret, such as postgresql/orders, or set rotate_due=true, or rotate_lost to a host; `holdfast secrets` lists them"
        quiet: true
      run_once: true

    - name: Make sure that the servers are the site's
      holdfast.platform.assess:
        state: ours
      become: true
      any_errors_fatal: true

    # A policy that has changed since the last run counts for this one.
    - name: Create the secrets that are missing
      holdfast.platform.secrets:
        extra: "{{ site_secrets | default({}) }}"
        give_up: "{{ site_give_up | default([]) }}"
      run_once: true

    - name: Make the new values, or go on
      holdfast.platform.rotation:
        state: "{{ rotate_abort | default(false) | bool | ternary('aborted', 'begun') }}"
        secrets: "{{ (rotate_secret | default('')).split(',') | select | list }}"
        lost: "{{ rotate_lost | default('') }}"
        due: "{{ rotate_due | default(false) | bool }}"
        take_over: "{{ rotate_take_over | default(false) | bool }}"
      run_once: true
      register: rotate_begun

    - name: Record the start
      holdfast.platform.evidence:
        operation: "{{ rotate_forward | ternary('rotate', 'rotate-abort') }}"
        outcome: started
        figures: {secrets: "{{ rotate_begun.rotations | map(attribute='secret') | join(', ') }}"}
      run_once: true
      register: rotate_started
      when: rotate_begun.rotations | length > 0

    # Now, and at the end: a rotation that stands still in between is seen.
    - name: Tell Prometheus
      ansible.builtin.import_role: &figures
        name: holdfast.platform._common
        tasks_from: figures.yml
      become: true
      when: inventory_hostname in groups['prometheus'] | default([])

- name: Accept the new values beside the old ones
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: added}

- name: Try the new values from every host that uses them
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: verified}

- name: Use the new values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: switched}

- name: Wait until nobody uses the old ones
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: drained}

- name: Refuse the old values
  ansible.builtin.import_playbook: parts/rotate_phase.yml
  vars: {rotation_phase: retired}

- name: End
  hosts: all
  strategy: linear
  gather_facts: false
  tags: [always]
  vars: *vars
  tasks:
    - name: Forget the old values
      holdfast.platform.rotation:
        state: closed
      run_once: true
      register: rotate_closed

    - name: Record the end
      holdfast.platform.evidence:
        id: "{{ rotate_started.id }}"
        operation: "{{ rotate_forward | ternary('rotate', 'rotate-abort') }}"
        outcome: succeeded
        figures:
          secrets: "{{ rotate_closed.rotations | rejectattr('back') | map(attribute='secret') | join(', ') }}"
          went_back: "{{ rotate_closed.rotations | selectattr('back') | map(attribute='secret') | join(', ') }}"
      run_once: true
      when: rotate_closed.rotations | length > 0

    - name: Tell Prometheus that it is over
      ansible.builtin.import_role: *figures
      become: true
      when: inventory_hostname in groups['prometheus'] | default([])
