---
- name: Validate the Kong variables
  ansible.builtin.import_tasks: main/validate.yml

- name: Compare the packages, the repository and the pin with the inventory
  holdfast.platform.packages:
    names: "{{ __kong_package_names }}"
    repository: "{{ __kong_repository }}"
    pins: {kong: "{{ __kong_pin }}"}
    defer: true
  check_mode: true
  register: __kong_host

- name: Refuse an installed version that is too old
  ansible.builtin.assert:
    that: __kong_host.versions.kong | default(__kong_oldest) | regex_search('[0-9]+[.][0-9]+') is version(__kong_oldest, '>=')
    fail_msg: >-
      Kong {{ __kong_oldest }} or later is required, but {{ __kong_host.versions.kong | default('none') }} is installed; Kong was not changed.
      Set kong_version and run `holdfast upgrade kong`
    quiet: true
  any_errors_fatal: true

- name: Configure the repository, pin the version and install the missing packages
  holdfast.platform.packages:
    names: "{{ __kong_package_names }}"
    repository: "{{ __kong_repository }}"
    pins: {kong: "{{ __kong_pin }}"}
    minimum: "{{ __kong_minimum }}"
  when: __kong_host is changed or __kong_host.missing | length > 0

- name: Issue the certificates
  holdfast.platform.certificate:
    service: kong
    certificates: "{{ __kong_certificates }}"
    effects: {kong.service: reload}

# Kong validates the entire configuration on every member first. If one member rejects it, no member applies it.
- name: Apply the configuration
  holdfast.platform.bundle:
    name: kong
    defaults: {unit: "{{ __kong_unit }}", effect: none}
    files: "{{ __kong_files }}"
    directories: "{{ {'/etc/kong': {}, __kong_directory: {'mode': '0700'}} }}"
    validate:
      - [env, KONG_DATABASE=off, KONG_ROLE=traditional, kong, config, -c, /etc/kong/kong.conf, parse, "{{ __kong_declared }}"]
      # Validate the nginx settings, which would otherwise fail at the reload and at the next start.
      - [bash, -c, 'place=$(mktemp -d) && trap "rm -r $place" EXIT && kong prepare -c /etc/kong/kong.conf -p "$place"']
  any_errors_fatal: true
  register: __kong_bundle

- name: Run the database migrations
  holdfast.platform.kong_migrations:
    declared: "{{ __kong_declared }}"
  any_errors_fatal: true
  register: __kong_schema
  when: __kong_is_writer

- name: Start, reload or restart Kong
  holdfast.platform.member:
    service: kong
    units: "{{ ([__kong_proxy_unit] if __kong_is_data_plane else []) + [__kong_unit] }}"
    effects: "{{ __kong_bundle.effects }}"
    bundles: [kong]
    rollback: "{{ __kong_bundle.rollback }}"
    ready: {url: "{{ __kong_ready }}", ca: "{{ __kong_pki }}/ca.crt"}
  # Running members restart one at a time. New ones start together: data planes wait for their control planes.
  throttle: "{{ 1 if __kong_bundle.generation | default(0) > 1 and __kong_bundle.effects[__kong_unit] | default('') == 'restart' else 0 }}"

- name: Finish pending database migrations
  ansible.builtin.include_tasks: main/finish.yml
  when: __kong_has_database and hostvars[__kong_writer].__kong_schema.pending

# Kong also reads the file at start and reload. With a database, one member updates all. Data planes wait for the update from a control plane.
- name: Load the declarative configuration
  holdfast.platform.kong_config:
    changes: "{{ __kong_declared in __kong_bundle.paths | map(attribute='path') }}"
  module_defaults:
    holdfast.platform.kong_config: "{{ __kong_admin }}"
  when: __kong_is_writer or not __kong_has_database
