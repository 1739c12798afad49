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

    - name: Install the collector binary
      holdfast.platform.artifact:
        names: [collector]
        url: "{{ collector_mirror_url }}"
        directory: "{{ mirror_directory | default(omit) }}"
        lock: "{{ mirror_lock | default(omit) }}"
      register: __collector_binary

    # The collector rereads the certificate for each connection.
    - name: Issue the certificate
      holdfast.platform.certificate:
        service: collector
      when: __collector_loki or __collector_metrics_enabled

    - name: Apply the configuration
      holdfast.platform.bundle:
        name: collector
        files: "{{ __collector_files }}"
        directories: {/var/lib/holdfast/collector: {}, /var/lib/holdfast/collector/metrics: {}}   # other services read the metrics here
        validate: [[/usr/local/bin/holdfast-collector, validate, "--config={{ __collector_directory }}/collector.json"]]
      register: __collector_bundle

    - name: Start or restart the collector
      holdfast.platform.member:
        service: collector
        units: ["{{ __collector_unit }}", "{{ __collector_timer }}"]
        effects: "{{ __collector_bundle.effects | combine({__collector_unit: 'restart'} if __collector_binary.binaries | default([]) else {}) }}"
        bundles: [collector]
