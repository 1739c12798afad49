ancestor: null
releases:
  0.1.0:
    changes:
      release_summary: Initial release, with a multi-zone site model, transactional
        configuration bundles, secret and certificate management, and a PostgreSQL
        cluster that survives the loss of a zone.
    fragments:
    - 0001-foundation.yml
    modules:
    - description: Apply a role's configuration files as one transaction
      name: bundle
      namespace: ''
    - description: Issue and renew a service's certificates on a host
      name: certificate
      namespace: ''
    - description: Manage etcd users and enable authentication
      name: etcd_auth
      namespace: ''
    - description: Check the health of an etcd cluster
      name: etcd_health
      namespace: ''
    - description: Bootstrap an etcd cluster or join an existing one
      name: etcd_member
      namespace: ''
    - description: Check the health of a host
      name: host_health
      namespace: ''
    - description: Start, restart or reload a service member and wait until it is
        ready
      name: member
      namespace: ''
    - description: Install a service's packages without starting the service
      name: packages
      namespace: ''
    - description: Manage Patroni's dynamic configuration
      name: patroni_config
      namespace: ''
    - description: Check the health of a PostgreSQL cluster as a client
      name: postgresql_health
      namespace: ''
    - description: Manage PostgreSQL databases, schemas, roles, grants and extensions
      name: postgresql_state
      namespace: ''
    - description: Generate missing site secrets
      name: secrets
      namespace: ''
    plugins:
      callback:
      - description: Show run progress and timing per service
        name: progress
        namespace: null
      filter:
      - description: Build administrators' SSH key files for a bundle
        name: authorized_keys
        namespace: null
      - description: Group addresses and networks by IP family
        name: by_family
        namespace: null
      - description: Build a service's URLs from its hosts
        name: endpoints
        namespace: null
      - description: Render pg_hba.conf entries
        name: pg_hba
        namespace: null
      - description: Order hosts round-robin across zones
        name: spread
        namespace: null
      - description: Find the zone of an address
        name: zone
        namespace: null
      inventory:
      - description: Build hosts, groups, addresses and ports from a site file
        name: site
        namespace: null
      lookup:
      - description: List the user accounts that other services need on a service
        name: clients
        namespace: null
      - description: List the inbound connections that the current host must allow
        name: flows
        namespace: null
      - description: List the packages that only a service upgrade may change
        name: guarded_packages
        namespace: null
      - description: List a service's hosts with their addresses and zones
        name: hosts
        namespace: null
      - description: List service DNS names and the hosts that serve them
        name: names
        namespace: null
      - description: Get a service's port number
        name: port
        namespace: null
      - description: Read a site secret
        name: secret
        namespace: null
      - description: List the addresses allowed to connect to a service port
        name: sources
        namespace: null
    release_date: '2026-11-21'
