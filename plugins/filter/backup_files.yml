---
DOCUMENTATION:
  name: backup_files
  short_description: Build the files that back up a service to its repositories
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Returns the restic settings and credentials, the backup script, and its systemd service and timer.
    - Use the result in the O(holdfast.platform.bundle#module:files) of the service's bundle.
    - The timer is C(holdfast-backup-<service>.timer).
  options:
    _input:
      description:
        - The service's backup settings. Required keys are V(service), V(after) (the unit that is backed up), V(produce),
          V(repositories) (as returned by P(holdfast.platform.backup_repositories#lookup)), V(passphrase) and V(ssh_key).
        - V(produce) is the command that writes a backup to the directory in its last argument. It may print statistics
          as JSON. Exit status 75 means that another member takes the backup.
        - Optional keys are V(title) and V(cluster) (both default to the service), V(environment) for the command,
          V(calendar) (default hourly), V(keep) (the number of backups to retain for each period) and V(directory). If
          each host backs up its own data, the directory must be unique to the host, such as the host's name.
        - A service that manages its own backups passes V(service), V(after) and V(program), the command that the timer
          starts. Only the service unit and the timer are then returned.
      type: dict
      required: true

EXAMPLES: |
  - name: Show the file names
    ansible.builtin.debug:
      msg: "{{ __kubernetes_backup | holdfast.platform.backup_files | list }}"

RETURN:
  _value:
    description: File settings by path. Empty if there are no repositories.
    type: dict
