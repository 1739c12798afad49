---
# Credential files for the host's applications. For the keys of each entry, see ansible-doc holdfast.platform.credentials.
credentials_files: []

# Rotation
# --------
# Phase that the rotate entry point runs. Set by playbooks/rotate.yml.
credentials_rotation_phase: "{{ rotation_phase | default('added') }}"
