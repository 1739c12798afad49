#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: kong_migrations
short_description: Migrate Kong's database schema to the installed Kong version
version_added: 0.2.0
author:
  - Holdfast founders (@holdfast)
description:
  - Bootstraps the schema in an empty database, and runs the migrations of a newer version in the order Kong requires.
  - Resumes a migration that was killed. Kong's own lock prevents two hosts from migrating at the same time.
  - Imports O(declared) into a newly bootstrapped database, so that no member ever runs with an empty configuration.
attributes:
  check_mode:
    support: full
    description: Reports the first step that would run. Reports none until Kong is installed and configured.
  diff_mode:
    support: none
    description: Migrations have no diff.
options:
  state:
    description:
      - V(up) runs the migrations that members of this version need to start. The previous version keeps working.
      - Use V(finished) once all members run this version. Older versions can no longer use the database afterwards.
    type: str
    choices: [up, finished]
    default: up
  config:
    description: Path of Kong's configuration file, which has the database connection settings.
    type: path
    default: /etc/kong/kong.conf
  declared:
    description: Path of a declarative configuration to import into a newly bootstrapped database.
    type: path
  timeout:
    description: Seconds to wait for another migration. A killed migration holds the lock for one minute.
    type: int
    default: 150
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Run the database migrations
  holdfast.platform.kong_migrations:
    declared: /etc/kong/declared/kong.json
  run_once: true
"""

RETURN = r"""
steps:
  description: The steps that ran. In check mode, the first step that would run.
  type: list
  elements: str
  returned: always
  sample: [bootstrap, import]
pending:
  description: Whether migrations are pending for V(finished).
  type: bool
  returned: always
"""

import shutil
import tempfile
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._bundle.diff import mask
from ..module_utils._host.run import CommandResult, Failed, run
from ..module_utils._kong import migrations


def run_migrations_command(config: str, command: str) -> CommandResult:
    """Run `kong migrations`. Raises Failed."""
    return run(["kong", "migrations", command, "-c", config])


def import_config(config: str, declared: Path) -> None:
    """Import a configuration into an empty database. Raises Failed, with credentials masked."""
    with tempfile.TemporaryDirectory() as prefix:  # in its default prefix, Kong would use the running settings
        try:
            run(["kong", "config", "-c", config, "-p", prefix, "db_import", str(declared)])
        except Failed as error:
            raise Failed(mask(str(error), [declared.read_bytes()])) from None


def migrate(params: dict[str, Any], *, finish: bool) -> tuple[list[str], migrations.Schema]:
    """Run the required migrations and the initial import. Raises Failed."""
    declared = Path(params["declared"] or "/nowhere")
    import_marker = declared.with_name("empty")  # exists until the import completes, even if this run is killed

    def run_step(command: str) -> CommandResult:
        if command == "bootstrap" and params["declared"]:
            import_marker.touch()
        return run_migrations_command(params["config"], command)

    steps, schema = migrations.migrate(run_step, finish=finish, seconds=params["timeout"])
    if import_marker.exists():
        import_config(params["config"], declared)
        import_marker.unlink()
        steps.append("import")
    return steps, schema


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["up", "finished"], "default": "up"},
            "config": {"type": "path", "default": "/etc/kong/kong.conf"},
            "declared": {"type": "path"},
            "timeout": {"type": "int", "default": 150},
        },
        supports_check_mode=True,
    )
    params, finish = module.params, module.params["state"] == "finished"
    steps: list[str] = []
    try:
        if module.check_mode:
            schema = migrations.Schema(empty=False)
            if shutil.which("kong") and Path(params["config"]).exists():
                schema = migrations.parse_status(run_migrations_command(params["config"], "status").out)
            steps = [step] if (step := migrations.next_command(schema, finish=finish)) else []
        else:
            steps, schema = migrate(params, finish=finish)
    except Failed as error:
        module.fail_json(msg=f"kong: {error}")
    module.exit_json(changed=bool(steps), steps=steps, pending=schema.pending)


if __name__ == "__main__":
    main()
