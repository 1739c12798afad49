#!/usr/bin/python
# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module holdfast.platform.postgresql_state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: postgresql_state
short_description: Reconcile databases, schemas, roles, grants and extensions of a PostgreSQL cluster
version_added: 0.1.0
description:
  - Reads the system catalogs in a few queries, computes all statements, and executes them with one transaction per
    database. A second run changes nothing.
  - Validates everything before making any change. Before creating a database with a locale, or an extension, checks
    that every member has it.
  - Manages only declared objects. It never drops a schema, extension or object.
  - Declared roles are fully managed. Their attributes, settings and memberships are set to the declared values or to
    PostgreSQL's defaults.
  - Grants of declared roles are authoritative on declared databases, their declared schemas, and the tables,
    sequences, functions and default privileges in those schemas. Undeclared grants there are revoked. Grants of other
    roles are only added. When a role loses a privilege, the roles that it granted the privilege to keep it.
  - Passwords are sent as SCRAM-SHA-256 verifiers computed on this host. A stored verifier that matches the password is
    kept.
  - Connects to the current leader as a superuser over TLS, so it can run on any member, with C(run_once).
  - In check mode, if the driver is not installed or no server is running yet, reports everything as a change.
requirements:
  - psycopg2 on the host where it runs
options:
  hosts:
    description: Addresses of all members, or one Unix socket directory. The member that accepts writes is used.
    type: list
    elements: str
    required: true
  port:
    description: Port of the PostgreSQL servers, not of a pooler.
    type: int
    default: 5432
  user:
    description: A superuser to log in as. It can't be managed by this module.
    type: str
    default: postgres
  password:
    description: The password of O(user).
    type: str
  other_passwords:
    version_added: 0.2.0
    description:
      - Other passwords that O(user) may still have, for example during a rotation. If one of them is accepted, it is
        replaced with O(password).
    type: list
    elements: str
    default: []
  ca_path:
    description:
      - File with the CA certificates that sign the server certificates. If set, the certificate and its host name are
        verified. Required unless O(hosts) is a socket directory.
    type: path
  timeout:
    description: Connection timeout in seconds for each member.
    type: int
    default: 10
  databases:
    description:
      - Databases by name. Missing databases are created from template0.
      - All keys are optional. V(owner) defaults to the database name, and is created as a role without login if
        missing. V(schemas) is a list of names or a mapping to V({owner}), which defaults to the database owner.
        V(extensions) is a list of names or a mapping to V({schema, version}). V(connection_limit) defaults to -1, no
        limit. V(revoke_public), true by default, revokes CONNECT and TEMPORARY on the database and CREATE on schema
        public from PUBLIC. V(encoding), V(locale) and V(provider) (V(libc), V(icu), V(builtin)) apply to a new
        database, and an existing one must match them.
      - V(state=absent) drops a database that has no tables, sequences or functions, or any database with
        V(drop_data=true). Its sessions are terminated.
    type: dict
    default: {}
  roles:
    description:
      - Roles by name.
      - All keys are optional. V(password) is a password or a SCRAM-SHA-256 verifier, and is unmanaged if omitted.
        V(login) defaults to true if there is a password. V(member_of) is a list, and V(settings) is a mapping.
        V(connection_limit) defaults to -1. V(valid_until) is a timestamp such as V(2027-01-31T12:00:00Z). V(inherit)
        defaults to true. V(superuser), V(createdb), V(createrole), V(replication) and V(bypassrls) default to false.
      - V(admin_of) is like V(member_of), but the role may also grant those memberships. With V(createrole), it then
        keeps the right to drop the roles that it creates.
      - V(state=absent) revokes all privileges from a role and drops it. This is refused while the role owns objects.
    type: dict
    default: {}
  grants:
    description:
      - A list of grants. The keys are V(role), or V(public) for all roles; V(database); V(schema); V(objects), one of
        V(database), V(schema), V(tables), V(sequences) or V(functions), which defaults to V(schema) if a schema is set
        and otherwise to V(database); V(privileges), a list, or V([ALL]); V(names), to select individual tables,
        sequences or functions instead of all; and V(default), true to include future objects created by the schema
        owner, or a list of the roles that create them.
      - A grant on any object in a database includes CONNECT on the database and USAGE on the schema.
      - The database and schema must be declared under O(databases).
    type: list
    elements: dict
    default: []
  pool_user:
    description:
      - A declared role that the pooler uses to look up its clients' verifiers. It may call the function
        C(pgbouncer.lookup) in the database C(postgres), which returns nothing for superusers and replication roles.
    type: str
attributes:
  check_mode:
    support: full
    description: Reports the statements that a run would execute.
  diff_mode:
    support: full
    description: Shows the statements, without passwords and verifiers.
author:
  - Holdfast founders (@holdfast)
extends_documentation_fragment:
  - holdfast.platform.internal
"""

EXAMPLES = r"""
- name: Reconcile databases, roles and grants
  holdfast.platform.postgresql_state:
    hosts: [10.77.1.11, 10.77.2.11, 10.77.3.11]
    user: postgres
    password: "{{ lookup('holdfast.platform.secret', 'postgresql/superuser') }}"
    ca_path: /etc/holdfast/pki/postgresql/ca.crt
    databases:
      orders:
        schemas: [orders]
        extensions: [pg_trgm]
        connection_limit: 150
    roles:
      orders_app:
        password: "{{ lookup('holdfast.platform.secret', 'postgresql/app') }}"
        member_of: [orders]
        connection_limit: 100
        settings: {role: orders, statement_timeout: 30s}
      reporting:
        password: "{{ lookup('holdfast.platform.secret', 'postgresql/reporting') }}"
    grants:
      - {role: reporting, database: orders, schema: orders, objects: tables, privileges: [SELECT], default: true}
  run_once: true
"""

RETURN = r"""
statements:
  description: The statements that were executed, or would be in check mode, without passwords and verifiers.
  returned: success
  type: list
  elements: dict
  contains:
    database:
      description: The database that the statement runs in; null for cluster-wide statements.
      type: str
      returned: success
    sql:
      description: The statement.
      type: str
      returned: success
"""


from ..module_utils._cluster import check_mode
from ..module_utils._host.quiet_module import QuietModule
from ..module_utils._postgresql import driver, pool, reconcile
from ..module_utils._postgresql import load as server
from ..module_utils._postgresql.model import EMPTY_SERVER, DesiredError, parse
from ..module_utils._postgresql.state import plan

try:
    from ansible.module_utils.secrets import register_secret
except ImportError:  # up to ansible-core 2.21, `no_log_values` handles this
    register_secret = str


def main() -> None:
    """Run the module."""
    module = QuietModule(
        argument_spec={
            "hosts": {"type": "list", "elements": "str", "required": True},
            "port": {"type": "int", "default": 5432},
            "user": {"type": "str", "default": "postgres"},
            "password": {"type": "str", "no_log": True},
            "other_passwords": {"type": "list", "elements": "str", "default": [], "no_log": True},
            "ca_path": {"type": "path"},
            "timeout": {"type": "int", "default": 10},
            "databases": {"type": "dict", "default": {}},
            "roles": {"type": "dict", "default": {}, "no_log": False},
            "grants": {"type": "list", "elements": "dict", "default": []},
            "pool_user": {"type": "str"},
        },
        supports_check_mode=True,
    )
    params = module.params
    for role in params["roles"].values():
        # The argument specification cannot mark these passwords, so mask them in results and logs here.
        if isinstance(role, dict) and isinstance(role.get("password"), str):
            module.no_log_values.add(role["password"])
            register_secret(role["password"])
    if params["ca_path"] is None and not all(host.startswith("/") for host in params["hosts"]):
        module.fail_json(msg="ca_path: is required; passwords are sent only over verified TLS or a Unix socket")
    try:
        pool_user = params["pool_user"]
        if pool_user is not None and pool_user not in params["roles"]:
            module.fail_json(msg=f"pool_user: {pool_user} is not declared; declare it under roles, with a password")
        desired = parse(params["databases"], params["roles"], params["grants"])
        if module.check_mode and (driver.connect is None or not server.is_listening(params["hosts"], params["port"])):
            check_mode.warn_if_deployed("PostgreSQL", params["ca_path"], module.warn)
            statements = plan(EMPTY_SERVER, desired) + (pool.plan([], pool_user) if pool_user else [])
        else:
            driver.require(module)
            connector = reconcile.Connector(params)
            password_statements = connector.update_password(module.check_mode) if params["other_passwords"] else []
            statements = password_statements + reconcile.reconcile(
                connector.connect, desired, pool_user, module.check_mode, connector.member_sessions
            )
            if connector.unreachable:
                unreachable = ", ".join(dict.fromkeys(connector.unreachable))
                module.warn(
                    f"{unreachable}: did not respond, so locales and extensions were not checked there; "
                    "run verify when it is back"
                )
    except DesiredError as error:
        module.fail_json(msg=str(error), problems=list(error.problems))
    except server.ServerError as error:
        module.fail_json(msg=str(error))
    except driver.Error as error:
        module.fail_json(msg=f"the database session failed: {str(error).strip()}")

    result = {
        "changed": bool(statements),
        "statements": [{"database": item.database, "sql": item.shown} for item in statements],
    }
    if statements:
        lines = [f"{item.database or '(cluster)'}: {item.shown};\n" for item in statements]
        result["diff"] = {"before": "", "after": "".join(lines), "after_header": "statements"}
    module.exit_json(**result)


if __name__ == "__main__":
    main()
