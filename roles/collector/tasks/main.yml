---
- name: Deploy the collector if the site has a log backend
  when: __collector_enabled
  block:
    - name: Check the paths of the log files
      ansible.builtin.assert:
        that: __collector_invalid | length == 0
        fail_msg: >-
          collector_files: cannot collect from {{ __collector_invalid | join(', ') }}. A path must be absolute, and a directory
          outside /var/log must not contain spaces, quotes, backslashes, colons, % or $
        quiet: true

    - name: Check the trace endpoints
      ansible.builtin.assert:
        that:
          - item is match('[a-z0-9_-]+$')
          - collector_trace_endpoints[item].url | default('') is match('https?://[^/@ ]+(/|$)')
          - collector_trace_endpoints[item].protocol | default('http') in ['http', 'grpc']
        fail_msg: >-
          collector_trace_endpoints.{{ item }}: needs a name of lowercase letters, digits, - and _, a `url` such as
          https://tempo.example.org:4318 (credentials go in `headers`), and `protocol` http or grpc
        quiet: true
      loop: "{{ collector_trace_endpoints | list }}"

    - name: Install the collector binary
      holdfast.platform.artifact:
        names: [collector]
        url: "{{ collector_mirror_url }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      register: __collector_binary

    # The collector reloads the certificate by itself.
    - name: Issue the certificate
      holdfast.platform.certificate:
        service: collector
      when: __collector_loki or __collector_metrics_enabled or __collector_jaeger | length > 0

    - name: Apply the configuration
      holdfast.platform.bundle:
        name: collector
        files: "{{ __collector_files }}"
        defaults: {unit: "{{ __collector_unit }}", effect: restart}
        directories: {/var/lib/holdfast/collector: {}}
        validate: ["{{ ['/usr/local/bin/otelcol-contrib', 'validate'] + __collector_arguments }}"]
      register: __collector_bundle

    - name: Start or restart the collector
      holdfast.platform.member:
        service: collector
        units: ["{{ __collector_unit }}", "{{ __collector_timer }}"]
        effects: "{{ __collector_bundle.effects | combine({__collector_unit: 'restart'} if __collector_binary.binaries | default([]) else {}) }}"
        bundles: [collector]
