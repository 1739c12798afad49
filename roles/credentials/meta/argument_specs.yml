---
argument_specs:
  main:
    short_description: Write the credential files of a host's applications
    description: The variables of defaults/main.yml, with their types.
    options:
      credentials_files:
        description: Credential files for the host's applications. For the keys of each entry, see ansible-doc
          holdfast.platform.credentials.
        type: list
        elements: dict
        default: []
      credentials_rotation_phase:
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
    short_description: Test the application credentials by logging in
    description: Read-only. Takes the same variables as the main entry point.
    options: {}
  rotate:
    short_description: Run one rotation phase for a host's applications
    description: Takes the same variables as the main entry point. Idempotent.
    options: {}
