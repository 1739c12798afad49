# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people and applications see after one deployment."""

from __future__ import annotations

import re
import time
from pathlib import Path

import jwt
import yaml

from molecule.keycloak.conftest import MEMBERS, NAME, PASSWORD, Keycloak
from tests.lab.running import ROOT
from tests.logins import interactive, sign_in
from tests.runs import assert_succeeded


def test_a_session_works_on_every_member_and_has_the_groups_roles(keycloak: Keycloak) -> None:
    keycloak.add_user("sam", "/sales")
    session = keycloak.log_in("sam")
    for member in MEMBERS:
        claims = jwt.decode(keycloak.refresh(session, member)["access_token"], options={"verify_signature": False})
        assert claims["iss"] == f"https://{NAME}/realms/staff"
        assert (claims["groups"], claims["resource_access"]["shop"]["roles"]) == (["/sales"], ["manager"])


def test_a_login_waits_for_postgresqls_replica(keycloak: Keycloak) -> None:
    keycloak.add_user("robin")
    record_commit_mode = """
        CREATE SCHEMA probe;
        CREATE TABLE probe.commits (mode text);
        CREATE FUNCTION probe.record() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS
            $$BEGIN INSERT INTO probe.commits VALUES (current_setting('synchronous_commit')); RETURN NULL; END$$;
        CREATE CONSTRAINT TRIGGER probe AFTER INSERT ON offline_user_session INITIALLY DEFERRED
            FOR EACH ROW EXECUTE FUNCTION probe.record();
    """
    keycloak.sql(record_commit_mode, database="keycloak")
    try:
        keycloak.log_in("robin")
        assert keycloak.sql("SELECT DISTINCT mode FROM probe.commits", database="keycloak") == "on"
    finally:
        keycloak.sql("DROP SCHEMA probe CASCADE", database="keycloak")


def test_people_log_in_with_a_browser(keycloak: Keycloak) -> None:
    keycloak.add_user("kim")
    with interactive({NAME: keycloak.lab.address("edge-c1")}) as browser:
        page = sign_in(browser, f"https://{NAME}/realms/staff/account", "kim", PASSWORD)
        assert page.locator("input#email").input_value() == "kim@example.org"
        page = sign_in(browser, f"https://{NAME}/admin", "admin", keycloak.lab.secret("keycloak/admin"))
        page.get_by_role("link", name="Clients").click()
        page.get_by_role("link", name="holdfast", exact=True).wait_for()
        assert "temporary admin" not in page.content()
    (session,) = keycloak.admin(
        "GET", f"/staff/users/{keycloak.admin('GET', '/staff/users?username=kim')[0]['id']}/sessions"
    )
    assert session["ipAddress"] != keycloak.lab.address("edge-c1")


def test_no_temporary_administrator_or_readable_secret_is_left(keycloak: Keycloak) -> None:
    assert [user["username"] for user in keycloak.admin("GET", "/master/users")] == ["admin"]
    assert not [one for one in keycloak.admin("GET", "/master/clients") if "bootstrap" in one["clientId"]]
    secrets = "\n".join(keycloak.lab.secret(f"keycloak/{name}") for name in ("service", "admin", "database", "shop"))
    for member in MEMBERS:
        places = "{ journalctl --no-pager; ps -eo args; cat /etc/keycloak/build; } > /run/seen; grep -lFf - /run/seen"
        assert keycloak.lab.run(member, places, secrets, check=False) == ""
        assert keycloak.lab.run(member, "stat -c %a /etc/keycloak/keycloak.conf").strip() == "640"


def test_no_member_logs_a_certificate_error_for_postgresqls_replicas(keycloak: Keycloak) -> None:
    for member in MEMBERS:
        assert "PGjdbcHostnameVerifier]" not in keycloak.lab.run(member, "journalctl -u keycloak --no-pager")


def test_drift_is_shown_and_reverted_without_a_restart(keycloak: Keycloak) -> None:
    processes = keycloak.processes()
    keycloak.admin("PUT", "/staff", {"registrationAllowed": True, "displayName": "Changed"})
    assert '{"displayName": "Changed"}' in assert_succeeded(keycloak.deploy("--check", "--diff"))
    assert keycloak.admin("GET", "/staff")["displayName"] == "Changed"
    assert_succeeded(keycloak.deploy())
    assert keycloak.admin("GET", "/staff")["displayName"] == "Staff"
    assert keycloak.processes() == processes


def test_an_export_file_becomes_a_realm(keycloak: Keycloak, tmp_path: Path) -> None:
    file = tmp_path / "partners.json"
    file.write_text('{"realm": "partners", "displayName": "{{ x }}", "clients": [{"clientId": "portal"}]}', "utf-8-sig")
    assert_succeeded(keycloak.deploy(keycloak_realms={"partners": {"file": str(file)}}))
    assert keycloak.admin("GET", "/partners")["displayName"] == "{{ x }}"
    assert keycloak.admin("GET", "/partners/clients?clientId=portal")


def test_the_metrics_of_the_alerts_and_the_dashboard_exist(keycloak: Keycloak) -> None:
    meta = ROOT / "roles/keycloak/meta"
    queries = [panel["query"] for panel in yaml.safe_load((meta / "dashboard.yml").read_text())["panels"]]
    queries += [
        rule["expr"] for group in yaml.safe_load((meta / "alerts.yml").read_text())["groups"] for rule in group["rules"]
    ]
    keycloak.tokens(member="app-a1")
    scrape = """import ssl, sys, urllib.request as http
print(http.urlopen(sys.argv[1], context=ssl.create_default_context(cafile="/etc/holdfast/ca.crt")).read().decode())"""
    text = keycloak.lab.run("app-b1", f"python3 - https://{keycloak.lab.address('app-a1')}:9000/metrics", scrape)
    exported = set(re.findall(r"^\w+", text, re.MULTILINE))
    assert set(re.findall(r"(\w+)\{", " ".join(queries))) - exported == {"up"}


def test_status_is_healthy_and_a_member_needs_less_than_a_gigabyte(keycloak: Keycloak) -> None:
    started = time.monotonic()
    assert keycloak.holdfast.services()["keycloak"]["state"] == "healthy"
    memory = [int(keycloak.lab.run(member, "ps -o rss= -C java")) // 1024 for member in MEMBERS]
    print(f"{memory} MiB; status in {time.monotonic() - started:.0f} s")
    assert max(memory) < 950
