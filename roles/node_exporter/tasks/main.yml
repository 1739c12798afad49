---
- name: Deploy the node exporter if the site scrapes metrics
  when: not __node_exporter_unneeded
  block:
    - name: Install the packages
      holdfast.platform.packages:
        names: "{{ __node_exporter_packages }}"

    # Certificates are reloaded for each connection.
    - name: Issue the certificates
      holdfast.platform.certificate:
        service: node_exporter

    - name: Apply the configuration
      holdfast.platform.bundle:
        name: node_exporter
        defaults: {unit: "{{ __node_exporter_unit }}", effect: restart}
        files: "{{ __node_exporter_files }}"
      register: __node_exporter_bundle

    - name: Start or restart the node exporter
      holdfast.platform.member:
        service: node_exporter
        units: ["{{ __node_exporter_unit }}", "{{ __node_exporter_timer }}"]
        effects: "{{ __node_exporter_bundle.effects }}"
        bundles: [node_exporter]
        ready: "{{ __node_exporter_ready }}"
