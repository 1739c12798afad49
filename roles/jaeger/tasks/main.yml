---
- name: Create the jaeger user
  holdfast.platform.packages:
    names: []
    users: [jaeger]

- name: Install the Jaeger binary
  holdfast.platform.artifact:
    names: [jaeger]
    url: "{{ jaeger_mirror_url }}"
    directory: "{{ mirror_directory | default(omit) }}"
    lock: "{{ mirror_lock | default(omit) }}"
  register: __jaeger_binary

- name: Issue the certificates
  holdfast.platform.certificate:
    service: jaeger
    effects: {holdfast-jaeger.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: jaeger
    defaults: {unit: "{{ __jaeger_unit }}", effect: restart}
    files: "{{ __jaeger_files }}"
    validate: [[/usr/local/bin/jaeger, validate, "--config={{ __jaeger_directory }}/jaeger.json"]]
  register: __jaeger_bundle

- name: Probe Jaeger
  holdfast.platform.host_health:
    urls: ["{{ __jaeger_ready | combine({'failure_message': 'Jaeger is not ready'}) }}"]
  failed_when: false
  register: __jaeger_probe

# New and broken members come first: the guard lets no other member restart while one is down.
- name: Start the members that are down
  holdfast.platform.member: &member
    service: jaeger
    units: ["{{ __jaeger_unit }}"]
    effects: "{{ __jaeger_bundle.effects | combine({__jaeger_unit: 'restart'} if __jaeger_binary.binaries | default([]) else {}) }}"
    bundles: [jaeger]
    rollback: "{{ __jaeger_bundle.rollback }}"
    ready: "{{ __jaeger_ready }}"
    guard: "{{ __jaeger_guard }}"
  args: {only_if_down: true}
  when: __jaeger_probe.problems | length > 0
  register: __jaeger_started

- name: Update the running members one at a time
  holdfast.platform.member: *member
  when: __jaeger_started.deferred | default(true)
  throttle: 1
