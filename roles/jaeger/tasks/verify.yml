---
- name: Query Jaeger for the list of services
  holdfast.platform.host_health:
    units: ["{{ __jaeger_unit }}"]
    urls: ["{{ __jaeger_ready | combine({'url': __jaeger_url ~ '/api/v3/services', 'failure_message': 'Jaeger cannot reach Elasticsearch'}) }}"]

- name: Check the web UI
  when: jaeger_verify_ui | bool
  block:
    - name: Request the start page
      ansible.builtin.uri:
        url: "{{ __jaeger_ready.url }}"
        ca_path: "{{ __jaeger_ready.ca }}"
        client_cert: "{{ __jaeger_ready.certificate }}"
        client_key: "{{ __jaeger_ready.key }}"
        use_proxy: false
        return_content: true
      check_mode: false
      register: __jaeger_page

    # Without a pin, a host keeps its source build even if the mirror has the release.
    - name: Reject the placeholder page of a source build
      ansible.builtin.assert:
        that: "'placeholder for the Jaeger UI' not in __jaeger_page.content"
        fail_msg: >-
          Jaeger serves a placeholder instead of its web UI, because it was built from source. To install the release, run
          `holdfast pin jaeger`, `holdfast mirror jaeger` and `holdfast upgrade jaeger`
        quiet: true
