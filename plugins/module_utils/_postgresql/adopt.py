# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Adoption of an existing, unmanaged PostgreSQL server as the first member of a new cluster.

The member starts from a clone of the data directory, taken while the server is stopped. The original data is left
untouched for rollback.
"""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from .._cluster import preflight
from .._host import durable
from .._host.as_owner import as_owner, remove
from .._host.run import Failed, run
from . import driver, recovery
from .state import normalize_locale

#: Debian's file that controls whether a server starts at boot (pg_createcluster(1)).
START_CONF = "/etc/postgresql/{version}/{name}/start.conf"
#: Host-specific settings. They are not carried over, because each member sets its own.
HOST_SPECIFIC = re.compile(
    r"(data_directory|.*_file|port|listen_addresses|unix_socket_.*|ssl.*|cluster_name|log_.*|logging_collector|lc_.*"
    r"|.*_command|primary_.*|archive_mode|stats_temp_directory|dynamic_shared_memory_type)"
)
LIBRARIES = "shared_preload_libraries"
QUOTE = "'"

FACTS_QUERY = """
SELECT json_build_object(
  'superuser', (SELECT rolname FROM pg_authid WHERE oid = 10),
  'follows', pg_is_in_recovery(),
  'followers', (SELECT coalesce(json_agg(DISTINCT coalesce(host(client_addr), application_name)), '[]') FROM pg_stat_replication),
  'slots', (SELECT coalesce(json_agg(slot_name ORDER BY slot_name), '[]') FROM pg_replication_slots),
  'spaces', (SELECT coalesce(json_agg(spcname ORDER BY spcname), '[]') FROM pg_tablespace WHERE oid >= 16384),
  'prepared', (SELECT count(*) FROM pg_prepared_xacts),
  'md5', (SELECT coalesce(json_agg(rolname ORDER BY rolname), '[]') FROM pg_authid WHERE rolcanlogin AND rolpassword LIKE 'md5%'),
  'databases', (SELECT json_agg(datname) FROM pg_database WHERE datallowconn AND datconnlimit <> -2),
  'locales', (SELECT json_agg(DISTINCT locale) FROM pg_database, unnest(ARRAY[datcollate, datctype]) AS locale),
  'settings', (SELECT coalesce(json_object_agg(name, current_setting(name)), '{}') FROM pg_settings
               WHERE source = 'configuration file' AND setting IS DISTINCT FROM boot_val))
"""  # noqa: E501 - SQL
EXTENSIONS = "SELECT coalesce(json_agg(extname), '[]') FROM pg_extension"

REWIND_FUNCTIONS = (
    "pg_ls_dir(text, boolean, boolean)",
    "pg_stat_file(text, boolean)",
    "pg_read_binary_file(text)",
    "pg_read_binary_file(text, bigint, bigint, boolean)",
)


@dataclass(frozen=True)
class Server:
    """A server created with Debian's tools, which assign `version` and `name`; `data` is its data directory."""

    version: str
    name: str
    runs: bool
    data: Path

    @property
    def unit(self) -> str:
        """The server's systemd unit."""
        return f"postgresql@{self.version}-{self.name}.service"


def parse(listing: str) -> list[Server]:
    """Parse the output of `pg_lsclusters --no-header`."""
    rows = (line.split(maxsplit=5) for line in listing.splitlines() if line.strip())
    # The next column is the log file, which is also an absolute path.
    return [Server(row[0], row[1], row[3].startswith("online"), Path(row[5].split(" /")[0].strip())) for row in rows]


def select_server(servers: Sequence[Server], version: str) -> Server:
    """Select the server to adopt: the running one, or the only one. Raises Failed."""
    running = [server for server in servers if server.runs] or list(servers)
    if not running:
        raise Failed("no PostgreSQL server to adopt on this host; list the servers with pg_lsclusters")
    names = ", ".join(f"{server.version}/{server.name}" for server in running)
    if len(running) > 1:
        raise Failed(f"multiple PostgreSQL servers on this host ({names}): stop all except the one to adopt")
    if running[0].version != version:
        raise Failed(
            f"server {names} cannot be adopted by PostgreSQL {version}: upgrade it first (pg_upgradecluster), or "
            f"set postgresql_version: '{running[0].version}'"
        )
    return running[0]


def gather_facts(server: Server) -> dict[str, Any]:
    """Query a running server for its facts, including the extensions of all databases. Raises Failed."""

    def query_json(database: str, sql: str) -> Any:
        argv = ["psql", "--cluster", f"{server.version}/{server.name}", "-XAtq", "-d", database, "-c", sql]
        return json.loads(run(argv, user="postgres", timeout=60).out)

    facts: dict[str, Any] = query_json("postgres", FACTS_QUERY)
    facts["extensions"] = [name for database in facts["databases"] for name in query_json(database, EXTENSIONS)]
    return facts


def missing_dependencies(facts: Mapping[str, Any], own: str, members: Mapping[str, Collection[str]]) -> list[str]:
    """Report members that lack a locale or extension of the server's databases and so could not open them.

    members: {host: locales (as spelled by `locale -a`) and extensions}. own: the server's host, which has all of them.
    Databases with other locale providers also need their libc locales (PostgreSQL, postinit.c, CheckMyDatabase).
    """
    needed = {*map(normalize_locale, facts["locales"]), *facts["extensions"]} & {*members.get(own, ())}
    missing = {host: ", ".join(sorted(needed - {*installed})) for host, installed in members.items()}
    summary = "; ".join(f"{host}: {names}" for host, names in missing.items() if names)
    fix = "add the packages to postgresql_packages (locales-all for a locale)"
    return [f"members lack locales or extensions that its databases need ({summary}): {fix}"] if summary else []


def adoption_blockers(facts: Mapping[str, Any], parameters: Mapping[str, Any]) -> list[str]:
    """Return the reasons why the server cannot be adopted as is; `parameters` are the cluster's."""
    problems = []
    if facts["follows"]:
        problems.append("it is a replica of another server: adopt the primary instead")
    if facts["superuser"] != "postgres":
        problems.append(f"its bootstrap superuser is {facts['superuser']} but must be postgres (ALTER ROLE ... RENAME)")
    if facts["spaces"]:
        problems.append(f"it has tablespaces ({', '.join(facts['spaces'])}): move their objects to pg_default")
    if facts["prepared"]:
        problems.append(
            f"{facts['prepared']} prepared transaction(s) are pending: commit or roll them back (see pg_prepared_xacts)"
        )
    libraries = _split_list(facts["settings"].get(LIBRARIES, ""))
    declared = _split_list(str(parameters.get(LIBRARIES, "")))
    if not libraries <= declared:  # the data may depend on a library, and replicas need its package
        problems.append(
            f"it preloads {', '.join(sorted(libraries - declared))}. Declare this for the site: postgresql_parameters: "
            f"{{{LIBRARIES}: '{','.join(sorted(libraries | declared))}'}}, and add the package to postgresql_packages"
        )
    return problems


def inherited_settings(settings: Mapping[str, str], parameters: Mapping[str, Any]) -> dict[str, str]:
    """Return the server settings that the cluster inherits: those that the site does not declare in `parameters`."""
    declared = {name.lower() for name in parameters} | {LIBRARIES}
    return {
        name: value
        for name, value in settings.items()
        if name.lower() not in declared and not HOST_SPECIFIC.fullmatch(name)
    }


def configuration(settings: Mapping[str, str]) -> str:
    """Render postgresql.base.conf, which Patroni includes first and overrides with its own settings."""
    lines = [f"{name} = '{value.replace(QUOTE, 2 * QUOTE)}'" for name, value in sorted(settings.items())]
    head = "# What the server had that was adopted. postgresql_parameters wins over it.\n"
    return head + "".join(f"{line}\n" for line in lines)


def _split_list(text: str) -> set[str]:
    return {word.strip(" \"'") for word in text.split(",") if word.strip()}


def warnings(facts: Mapping[str, Any]) -> list[str]:
    """Describe how the adoption affects replicas and clients."""
    messages = {
        "followers": "these servers replicate from it and will be left behind",
        "slots": "these replication slots will be dropped",
        "md5": "these roles have an MD5 password and cannot log in until it is reset",
    }
    return [f"{message}: {', '.join(facts[key])}" for key, message in messages.items() if facts[key]]


def list_servers() -> list[Server]:
    """List the servers that Debian's tools manage on this host, which excludes members. Raises Failed."""
    return parse(run(["pg_lsclusters", "--no-header"]).out) if shutil.which("pg_lsclusters") else []


def stop_server(server: Server) -> None:
    """Stop the server and disable its start at boot. Raises Failed."""
    set_start_mode(server, "manual")
    run(["systemctl", "stop", server.unit], timeout=600)


def start_server(server: Server) -> None:
    """Start the server and re-enable its start at boot. Raises Failed."""
    set_start_mode(server, "auto")
    run(["systemctl", "start", server.unit], timeout=600)


def set_start_mode(server: Server, mode: str) -> None:
    """Set the server's Debian start mode: `auto` (at boot) or `manual`."""
    file = Path(START_CONF.format(version=server.version, name=server.name))
    text = file.read_text(encoding="utf-8") if file.is_file() else "auto\n"
    with as_owner(file.parent):
        durable.write(file, re.sub(r"^\s*(auto|manual|disabled)\b.*$", mode, text, flags=re.MULTILINE), 0o644)


def copy_data(server: Server, staging: Path, settings: Mapping[str, str]) -> None:
    """Copy a stopped server's data directory as postgres, and write the inherited `settings`. Raises Failed."""
    remove(staging)
    argv = ["cp", "--archive", "--reflink=auto"]
    run([*argv, "--", str(server.data), str(staging)], user="postgres", timeout=86400)
    with as_owner(staging):
        wal_dir = staging / "pg_wal"
        if wal_dir.is_symlink():  # WAL is on a separate disk, which stays with the original server
            target = wal_dir.resolve()
            wal_dir.unlink()
        else:
            target = None
        for name in ("postmaster.pid", "postmaster.opts"):
            (staging / name).unlink(missing_ok=True)
        for name in ("postgresql.auto.conf", "pg_hba.conf", "pg_ident.conf"):
            (staging / name).write_text("", encoding="utf-8")
        (staging / "postgresql.conf").write_text(configuration(settings), encoding="utf-8")
    if target:
        run([*argv, "--", str(target), str(wal_dir)], user="postgres", timeout=86400)


def create_rewind_role(session: Any) -> None:
    """Create the pg_rewind role, which Patroni creates only when it bootstraps a cluster itself."""
    if driver.query(session, "SELECT 1 FROM pg_roles WHERE rolname = 'rewind'") is None:
        driver.query(session, "CREATE ROLE rewind LOGIN")
    for function in REWIND_FUNCTIONS:
        driver.query(session, f"GRANT EXECUTE ON FUNCTION pg_catalog.{function} TO rewind")


def enable_checksums(place: recovery.Instance) -> None:
    """Enable checksums in the copied data, unless it has them. Raises Failed."""
    if recovery.controldata(place).get("Data page checksum version", "0") == "0":
        run([f"{place.bin}/pg_checksums", "--enable", "-D", place.data], user="postgres", timeout=86400)


def check_adoptable(
    server: Server, data: Path, parameters: Mapping[str, Any], own: str, members: Mapping[str, Collection[str]]
) -> dict[str, Any]:
    """Check that the server can be adopted and return its facts, without changing anything. Raises Failed.

    own, members: see `missing_dependencies`.
    """
    facts: dict[str, Any] = {}

    def find_blockers() -> Collection[str]:
        facts.update(gather_facts(server))
        return adoption_blockers(facts, parameters) + missing_dependencies(facts, own, members)

    wal_dir = server.data / "pg_wal"
    size = recovery.directory_bytes(str(server.data)) + (
        recovery.directory_bytes(str(wal_dir)) if wal_dir.is_symlink() else 0
    )
    preflight.require(
        f"adoption of the server {server.version}/{server.name}",
        find_blockers,
        lambda: preflight.check_free_space(data.parent, size + 2**29),
    )
    return facts
