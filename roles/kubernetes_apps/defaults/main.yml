---
# Releases
# --------
# Helm releases by name, in the order of installation. Each has a `chart` (with `repository`, `version`, `digest`, `username`, `password`, `values` and
# `values_files`), or else plain `manifests` and `objects`. The other keys are `name`, `namespace`, `pod_security`, `timeout`, `wait` and `force_conflicts`.
kubernetes_apps_releases: {}

# Add-ons by name, each with its `options` and with overrides for its release, such as `version` and `values`. They are installed before the releases.
kubernetes_apps_addons: {}

# OCI repository that is asked for the add-ons' charts before their upstream is. Defaults to `charts` in the site's registry, if it has one.
kubernetes_apps_chart_mirror: "{{ __kubernetes_apps_site_charts }}"

# Mirror URL for the Helm binary. If empty, the controller uploads it.
kubernetes_apps_mirror_url: ""

# Credentials
# -----------
# Secrets for applications, each with `namespace`, `name` and what to `create`, such as `postgresql/shop`, and optionally templates for further `keys`.
# For a user that the site declares itself, write its `secret` instead of `create`, and optionally `user` and `database`.
kubernetes_apps_credentials: []

# Seconds that a rotation waits for workloads to replace the pods that have the old credentials.
kubernetes_apps_restart_timeout: 600

# Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
kubernetes_apps_rotation_phase: "{{ rotation_phase | default('added') }}"
