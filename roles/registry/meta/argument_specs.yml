---
argument_specs:
  main:
    short_description: Deploy a registry for container images and Helm charts
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      registry_images:
        description: Container images. Each is a reference that the members copy from upstream, or a mapping with a reference
          in `name` and, in `archive`, the path of a docker-archive or OCI archive on the controller. Relative paths start
          at the inventory directory.
        type: list
        elements: raw
        default: []
      registry_charts:
        description: Packaged Helm charts (.tgz) on the controller, as paths or glob patterns. Relative paths start at the
          inventory directory.
        type: list
        elements: str
        default: []
      registry_users:
        description: Users that may push, by name, each with a `secret`. Several members can have users only if `registry_storage`
          selects the object store.
        type: dict
        default: {}
      registry_rotation_drain:
        description: Time for which a user's old password stays valid after the applications have received the new one, in
          seconds or with a unit such as 10m.
        type: raw
        default: 30
      registry_members:
        description: Hosts that run the registry, each with `name`, `address` and `zone`. Defaults to the group `registry`.
        type: list
        elements: dict
      registry_storage:
        description: 'If empty, each member has its own content in /var/lib/docker-registry. {object_store: BUCKET} selects
          a bucket of the site''s object store.'
        type: dict
        default: {}
  verify:
    short_description: Check the registry and its content
    description: Takes the variables of the main entry point. Read-only.
    options: {}
