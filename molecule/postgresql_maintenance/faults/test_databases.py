# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A locale or extension that is missing on some members is reported before it is needed there."""

from __future__ import annotations

import json

import pytest

from tests.chaos.services.postgresql import PostgreSQL
from tests.integration.conftest import ROOT, RunningLab
from tests.runs import assert_succeeded
from tests.waiting import eventually

SITE, VERIFY, BACKUP, DRILL = (ROOT / f"playbooks/{name}.yml" for name in ("site", "verify", "backup", "drill"))
LOCALE = "de_DE.UTF-8"


def assert_verify_reports(lab: RunningLab, *words: str) -> None:
    """Assert that verify fails and reports all the given strings in one run."""
    result = lab.play(VERIFY, "--tags", "postgresql")
    assert result.returncode != 0
    output = " ".join(result.stdout.split())
    assert [word for word in words if word not in output] == [], output[-5000:]


@pytest.mark.full
def test_missing_locale_and_extension_library_are_reported(lab: RunningLab) -> None:
    service = PostgreSQL(lab)
    first = service.leader()
    one, other = sorted(host for host in service.members if host != first)
    # Container images do not include the locale sources.
    lab.run(first, f"apt-get -qy install locales >/dev/null; localedef -i de_DE -f UTF-8 {LOCALE}", timeout=300)
    lab.run(first, f"patronictl -c /etc/patroni/config.yml restart lab {first} --force")
    eventually(lambda: not service.sync_problem(), 60, "the members are healthy again")
    more = {"more": {"locale": LOCALE, "extensions": ["pg_trgm"]}}
    variables = {"postgresql_databases": lab.evaluate("hostvars[groups['postgresql'][0]].postgresql_databases") | more}
    library = f"/usr/lib/postgresql/{lab.postgresql_version()}/lib/pg_trgm.so"
    try:
        refused = lab.play(SITE, "--tags", "postgresql", "--extra-vars", json.dumps(variables))
        assert refused.returncode != 0
        hosts = [lab.address(host) for host in service.members if host != first]
        assert f"{LOCALE} is unknown to PostgreSQL on {', '.join(hosts)}" in " ".join(refused.stdout.split())
        assert service.sql(first, "SELECT count(*) FROM pg_roles WHERE rolname = 'more'") == "0"

        service.sql(first, f"CREATE DATABASE shop TEMPLATE template0 LOCALE '{LOCALE}'")
        lab.run(other, f"mv {library} {library}.away")
        assert_verify_reports(
            lab, "database shop can't be opened on this host's server", 'could not access file "$libdir/pg_trgm"'
        )
    finally:
        lab.run(other, f"mv {library}.away {library}", check=False)
        service.sql(first, "DROP DATABASE IF EXISTS shop WITH (FORCE)")
        lab.run(first, "localedef --delete-from-archive de_DE.utf8", check=False)
    assert lab.play(VERIFY, "--tags", "postgresql").returncode == 0, one


@pytest.mark.full
def test_extra_packages_are_installed_on_members_and_drill_host(lab: RunningLab) -> None:
    """Running servers pick up a new locale without a restart."""
    service = PostgreSQL(lab)
    packages = ["locales-all", f"postgresql-{lab.postgresql_version()}-pgvector"]
    more = {"german": {"locale": LOCALE, "extensions": ["vector"]}}
    databases = lab.evaluate("hostvars[groups['postgresql'][0]].postgresql_databases") | more
    variables = json.dumps({"postgresql_packages": packages, "postgresql_databases": databases})
    start_times = [service.sql(host, "SELECT pg_postmaster_start_time()") for host in service.members]
    try:
        for playbook in (SITE, VERIFY, BACKUP, DRILL):
            assert_succeeded(lab.play(playbook, "--tags", "postgresql", "--extra-vars", variables))
        for host in service.members:
            query = "SELECT 'ä' < 'b', '[3,4]'::vector <-> '[0,0]'"
            assert lab.run(host, "cd / && runuser -u postgres -- psql -XAtq -d german", query) == "t|5\n"
        assert [service.sql(host, "SELECT pg_postmaster_start_time()") for host in service.members] == start_times
    finally:
        service.sql(service.leader(), "DROP DATABASE IF EXISTS german WITH (FORCE)")
        for host in service.members:
            lab.run(host, f"apt-get -qy purge {' '.join(packages)}", timeout=300)
