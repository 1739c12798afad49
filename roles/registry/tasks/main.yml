---
- name: Validate the registry variables
  ansible.builtin.import_tasks: main/validate.yml
  run_once: true
  any_errors_fatal: true

- name: Install the packages
  holdfast.platform.packages:
    names: "{{ __registry_packages }}"

- name: Issue the certificates
  holdfast.platform.certificate:
    service: registry
    effects: {docker-registry.service: restart, docker-registry-push.service: restart}

# Each request of a push logs in again, and this phase of a rotation removes the old password.
- name: Wait for pushes that use an old password
  ansible.builtin.wait_for:
    timeout: "{{ registry_rotation_drain | holdfast.platform.typed('registry_rotation_drain') }}"
  when: lookup('holdfast.platform.credentials', registry_users.values() | list, phase='retired') | length > 0
  run_once: true

- name: Apply the configuration
  holdfast.platform.bundle:
    name: registry
    files: "{{ __registry_files }}"
  register: __registry_bundle

- name: Probe the registry
  holdfast.platform.host_health:
    urls: ["{{ __registry_health }}"]
  failed_when: false
  register: __registry_probe

# Start new and broken members first: the guard blocks restarts of other members while one is down.
- name: Start the members that are down
  holdfast.platform.member: &member
    service: registry
    units: "{{ __registry_units }}"
    effects: "{{ __registry_bundle.effects }}"
    bundles: [registry]
    rollback: "{{ __registry_bundle.rollback }}"
    # After a restart, the guard waits for the other listener.
    ready:
      url: "{{ __registry_urls.push }}/v2/"
      ca: "{{ __registry_ca }}"
      user: "{{ __registry_admin.user }}"
      password: "{{ __registry_admin.password }}"
    guard: "{{ __registry_guard }}"
  args: {only_if_down: true}
  when: __registry_probe.problems | length > 0
  register: __registry_started

- name: Update the running members one at a time
  holdfast.platform.member: *member
  when: __registry_started.deferred | default(true)
  throttle: 1

- name: Push the missing images and charts
  holdfast.platform.registry_content:
    state: present
  module_defaults:
    holdfast.platform.registry_content: "{{ __registry_content }}"
  when: not __registry_is_shared or inventory_hostname == ansible_play_hosts | first
