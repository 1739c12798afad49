---
argument_specs:
  main:
    short_description: Reconcile a cluster's Helm releases, add-ons and credentials
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      kubernetes_apps_releases:
        description: Helm releases by name, in the order of installation. Each has a `chart` (with `repository`, `version`,
          `digest`, `username`, `password`, `values` and `values_files`), or else plain `manifests` and `objects`. The other
          keys are `name`, `namespace`, `pod_security`, `timeout`, `wait` and `force_conflicts`.
        type: dict
        default: {}
      kubernetes_apps_addons:
        description: Add-ons by name, each with its `options` and with overrides for its release, such as `version` and `values`.
          They are installed before the releases.
        type: dict
        default: {}
      kubernetes_apps_chart_mirror:
        description: OCI repository that is asked for the add-ons' charts before their upstream is. Defaults to `charts` in the site's registry, if it has one.
        type: str
        default: __kubernetes_apps_site_charts
      kubernetes_apps_mirror_url:
        description: Mirror URL for the Helm binary. If empty, the controller uploads it.
        type: str
        default: ''
      kubernetes_apps_credentials:
        description: Secrets for applications, each with `namespace`, `name` and what to `create`, such as `postgresql/shop`, and optionally templates for
          further `keys`. For a user that the site declares itself, write its `secret` instead of `create`, and optionally `user` and `database`.
        type: list
        elements: dict
        default: []
      kubernetes_apps_restart_timeout:
        description: Seconds that a rotation waits for workloads to replace the pods that have the old credentials.
        type: int
        default: 600
      kubernetes_apps_rotation_phase:
        description: Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
        type: str
        choices:
          - added
          - verified
          - switched
          - drained
          - retired
        default: added
  verify:
    short_description: Check that the releases and credentials match the inventory, and that workloads are ready
    description: Takes the variables of the main entry point. Read-only.
    options: {}
  rotate:
    short_description: Run one rotation phase for the cluster's applications
    description: Takes the variables of the main entry point. Idempotent.
    options: {}
