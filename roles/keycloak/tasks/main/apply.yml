---
- name: Issue the certificates
  holdfast.platform.certificate:
    service: keycloak
    effects: {keycloak.service: restart}

- name: Apply the configuration
  holdfast.platform.bundle:
    name: keycloak
    defaults: {unit: "{{ __keycloak_unit }}", effect: restart}
    files: "{{ __keycloak_files }}"
    directories: {/var/lib/keycloak: {owner: keycloak, group: keycloak, mode: "0700"}}
  any_errors_fatal: true # no member may keep the old version while the database is migrated
  register: __keycloak_bundle

# A migration may take long, so its connection has no timeout.
- name: Migrate the database and add a temporary administrator, if no member is running
  holdfast.platform.keycloak_member:
    state: bootstrapped
    members: "{{ __keycloak_urls }}"
    secret: "{{ __keycloak_access.secrets[0] }}"
    java: "{{ __keycloak_java | combine({'KC_DB_URL': __keycloak_database_url}) }}"
  when: __keycloak_stopped | default(false) or __keycloak_hosts | rejectattr('ready') | list | length > 0
  run_once: true
  any_errors_fatal: true

# These come first, because the guard lets no member restart while another one is down.
- name: Start the members that are down
  holdfast.platform.member: &member
    service: keycloak
    units: ["{{ __keycloak_unit }}"]
    effects: "{{ __keycloak_bundle.effects }}"
    bundles: [keycloak]
    rollback: "{{ __keycloak_bundle.rollback }}"
    ready: {url: "{{ __keycloak_management[inventory_hostname] }}/health/ready", ca: "{{ __keycloak_pki }}/ca.crt"}
    guard: "{{ __keycloak_guard }}"
    timeout: "{{ __keycloak_start_timeout }}"
  when: __keycloak_stopped | default(false) or not __keycloak_host.ready

- name: Restart the running members one at a time
  holdfast.platform.member: *member
  when: not __keycloak_stopped | default(false) and __keycloak_host.ready

- name: Reconcile the realms
  holdfast.platform.keycloak_state:
    objects: "{{ __keycloak_objects }}"
  module_defaults:
    holdfast.platform.keycloak_state: "{{ __keycloak_access }}"
  run_once: true
  register: __keycloak_state
