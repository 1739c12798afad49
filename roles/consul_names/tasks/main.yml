---
- name: Configure DNS forwarding if the site has Consul servers
  when: consul_names_servers | length > 0
  block:
    - name: Install the packages
      holdfast.platform.packages:
        names: [dnsmasq-base]

    # Until the forwarder is running, lookups are refused immediately and fall through to the next name server.
    - name: Put the forwarder first in /etc/resolv.conf
      holdfast.platform.consul_resolver:
        address: "{{ consul_names_address }}"
      register: __consul_names_host

    - name: Apply the configuration
      holdfast.platform.bundle:
        name: consul_names
        defaults: {unit: "{{ __consul_names_unit }}", effect: restart}
        files: "{{ __consul_names_files }}"
        validate: [[/usr/sbin/dnsmasq, --test, --conf-file=/etc/holdfast/consul_names/dnsmasq.conf]]
      register: __consul_names_bundle

    - name: Start or restart the forwarder
      holdfast.platform.member:
        service: consul_names
        units: ["{{ __consul_names_unit }}", "{{ __consul_names_watch }}"]
        effects: "{{ __consul_names_bundle.effects }}"
        bundles: [consul_names]
