# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check this checkout against the collection's conventions, and each rule against input that violates it."""

from __future__ import annotations

import ast
import json
import re
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pytest
from packaging.specifiers import SpecifierSet

from ansible_collections.holdfast.platform.plugins.plugin_utils._services import catalogue as services_catalogue
from ansible_collections.holdfast.platform.plugins.plugin_utils._services import plays as services_plays
from ansible_collections.holdfast.platform.plugins.plugin_utils._site import inputs
from tests import changed
from tests.names import plugins
from tests.unit.conventions import rules

ROOT = Path(__file__).parents[3]
TRACKED = [
    ROOT / name
    for name in subprocess.run(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=ROOT,
        check=True,
        capture_output=True,
        text=True,
    ).stdout.split("\0")
    if name and (ROOT / name).is_file() and not name.startswith(("collections/", "changelogs/changelog.yaml"))
]
#: The roles that are services. All applications share the role `application`.
ROLES = sorted(
    path for path in (ROOT / "roles").iterdir() if path.is_dir() and path.name not in ("_common", "application")
)
YAML_WITH_TASKS = [
    path
    for path in TRACKED
    if path.suffix == ".yml"
    and (path.parent == ROOT / "playbooks" or "/tasks/" in str(path) or "/handlers/" in str(path))
]
PLUGINS = [
    path
    for path in TRACKED
    if path.parent.parent == ROOT / "plugins"
    and path.suffix == ".py"
    and not path.name.startswith("_")
    and path.parent.name in ("modules", "lookup", "test", "inventory", "callback")
] + plugins(ROOT / "plugins/filter")


def name(path: Path) -> str:
    return str(path.relative_to(ROOT))


# This checkout


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_roles_follow_the_service_contract(role: Path) -> None:
    assert rules.contract(role) == []


def test_services_that_install_mirror_artifacts_declare_binaries() -> None:
    services = services_catalogue.load([ROOT / "roles"]).services.values()
    artifact_call = "holdfast.platform.artifact:"
    artifact_users = {
        role.name for role in ROLES for path in role.rglob("tasks/**/*.yml") if artifact_call in path.read_text()
    }
    # Control plane members are also nodes, and the node role installs their etcd.
    assert {service.name for service in services if service.binaries} == artifact_users | {"kubernetes"}


def test_rolling_restarts_roll_back_a_refused_change() -> None:
    calls = [
        (path.relative_to(ROOT / "roles").parts[0], call)
        for pattern in ("*/tasks/main.yml", "*/tasks/main/*.yml")
        for path in (ROOT / "roles").glob(pattern)
        for task in rules.tasks(rules.load(path))
        if "bundles" in (call := task.get("holdfast.platform.member", {})) and ("guard" in call or "throttle" in task)
    ]
    assert len(calls) > 10
    assert [role for role, call in calls if f"__{role}_bundle.rollback" not in call.get("rollback", "")] == []


def test_each_role_runs_in_a_lab() -> None:
    files = {name(path): path.read_text() for path in TRACKED if path.name in ("site.yml", "service.yml")}
    deployed = {
        service_name
        for path in files
        if path.startswith("inventories/") and not path.startswith("inventories/example/")
        for service_name in changed.site_services(path, files)
    }
    tests = "".join(path.read_text() for path in (ROOT / "molecule").rglob("test_*.py"))
    assert [role.name for role in ROLES if role.name not in deployed and role.name not in tests] == []


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_roles_define_and_use_only_their_own_variables(role: Path) -> None:
    assert rules.variables(role, [other for other in ROLES if other != role]) == []


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_roles_convert_lists_and_booleans_before_use(role: Path) -> None:
    assert rules.unconverted_variables(role) == []


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_units_start_at_boot_and_root_reads_no_service_owned_env_file(role: Path) -> None:
    assert rules.units(role) == []


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_role_inputs_accept_common_string_forms(role: Path) -> None:
    """Each list as a string and each spelling of a boolean, as INI files, YAML and command lines provide them."""
    options = rules.load(role / "meta/argument_specs.yml")["argument_specs"]["main"]["options"]
    for variable in options:
        option = inputs.option_of(variable)
        if option.get("default") is not None and "declared" not in option:
            assert inputs.coerce(option["default"], option, variable) == option["default"]
        conversions: dict[Any, Any] = {}
        if option["type"] == "bool":
            conversions = {
                "no": False,
                "off": False,
                "False": False,
                "0": False,
                0: False,
                "yes": True,
                "On": True,
                "true": True,
            }
        elif option["type"] == "list" and option.get("elements") != "dict":
            a, b = option.get("choices", "ab")[:2]
            conversions = {a: [a], **({"a,b": ["a,b"]} if option.get("no_log") else {f"{a}, {b}": [a, b]})}
        elif option["type"] == "int":
            number = option.get("default", 7) if "declared" in option else 7
            conversions = {f"{number}": number, f" {number}": number}
        elif option["type"] == "list":
            with pytest.raises(inputs.InvalidValueError, match="must be a list"):
                inputs.coerce("a", option, variable)
        for value, converted in conversions.items():
            variables = {variable: value}
            assert list(inputs.coerce_variables(variables, "all.yml")) == []
            assert variables == {variable: converted}


@pytest.mark.parametrize("role", ROLES, ids=name)
def test_dict_options_are_not_marked_no_log(role: Path) -> None:
    """Ansible masks every value of a `no_log` mapping, even 5 or `local`, everywhere in its output."""
    options = rules.load(role / "meta/argument_specs.yml")["argument_specs"]["main"]["options"]
    mappings = [name for name, option in options.items() if "dict" in (option["type"], option.get("elements"))]
    assert [name for name in mappings if options[name].get("no_log")] == []


def test_descriptors_match_their_schema() -> None:
    assert set(services_catalogue.load().services) == {role.name for role in ROLES}


def test_plays_use_the_linear_strategy() -> None:
    """Members are handled one at a time, whichever strategy the controller is configured with."""
    for path in [*(ROOT / "playbooks").glob("*.yml"), *(ROOT / "playbooks/parts").glob("*")]:
        plays = re.findall(r"^  hosts: (?!localhost).*\n(.*)", path.read_text(encoding="utf-8"), re.MULTILINE)
        assert {*plays} <= {"  strategy: linear"}, path


def test_drills_do_not_use_run_once() -> None:
    """When such a task fails, Ansible drops the other hosts from the drills that follow."""
    drills = list((ROOT / "roles").glob("*/tasks/drill.yml"))
    assert drills
    assert [path for path in drills if "run_once" in path.read_text(encoding="utf-8")] == []


@pytest.mark.parametrize("operation", ["main", "verify", "backup", "restore", "upgrade", "remove", "drill", "rotate"])
def test_playbook_has_a_play_for_each_service_with_the_operation(tmp_path: Path, operation: str) -> None:
    catalogue = services_catalogue.load()
    plays = tmp_path / "plays.yml"
    plays.write_text(services_plays.text(operation, catalogue), encoding="utf-8")
    assert rules.task_style(plays) == []
    titles = [service.title for service in catalogue.plays(operation)]
    assert [play["name"] for play in rules.load(plays)][: len(titles)] == titles != []


@pytest.mark.parametrize("path", YAML_WITH_TASKS, ids=name)
def test_tasks_follow_the_style_rules(path: Path) -> None:
    assert rules.task_style(path) == []


@pytest.mark.parametrize("path", PLUGINS, ids=name)
def test_plugins_are_documented(path: Path) -> None:
    assert rules.documented(path) == []


def test_every_action_plugin_has_a_module_for_its_documentation() -> None:
    actions = {path.name for path in (ROOT / "plugins/action").glob("*.py")} - {"deprecated_arguments.py"}
    assert actions <= {path.name for path in (ROOT / "plugins/modules").glob("*.py")}


def test_files_have_the_required_header() -> None:
    files = [path for path in TRACKED if path.suffix in (".py", ".sh", ".yml", ".yaml") and path.stat().st_size]
    assert [violation for path in files for violation in rules.header(path)] == []


def test_galaxy_requirements_match_the_collections_that_roles_use() -> None:
    required = {entry["name"]: entry["version"] for entry in rules.load(ROOT / "requirements.yml")["collections"]}
    assert rules.load(ROOT / "galaxy.yml")["dependencies"] == required
    shipped = [path for path in TRACKED if path.suffix in (".yml", ".j2") and path.parts[len(ROOT.parts)] in SHIPPED]
    used = rules.collections_used([path.read_text(encoding="utf-8") for path in shipped])
    assert used - {"ansible.builtin", "holdfast.platform"} == set(required)


def test_python_requirements_match_the_imports_of_controller_plugins() -> None:
    lines = (ROOT / "requirements.txt").read_text(encoding="utf-8").splitlines()
    required = {line.partition(">=")[0].removesuffix("python") for line in lines if not line.startswith("#")}
    imported = set()
    for path in (ROOT / "plugins").rglob("*.py"):
        if path.parts[len(ROOT.parts) + 1] not in ("modules", "module_utils"):
            for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
                imported |= {alias.name for alias in node.names} if isinstance(node, ast.Import) else set()
                imported |= {str(node.module)} if isinstance(node, ast.ImportFrom) and not node.level else set()
    brought = {"ansible", "ansible_collections", "jinja2", "requests", "yaml"}  # provided by ansible-core and hvac
    indirect = {"bcrypt", "passlib"}  # Ansible's filters import them
    assert {module.partition(".")[0] for module in imported} - sys.stdlib_module_names - brought == required - indirect


SHIPPED = ("roles", "playbooks")


def test_installed_collections_satisfy_the_version_requirements() -> None:
    required = {entry["name"]: entry["version"] for entry in rules.load(ROOT / "requirements.yml")["collections"]}
    if not required:
        return
    spec = find_spec("ansible_collections")
    places = [Path(place) for place in (spec.submodule_search_locations if spec else None) or []]
    for collection, version in required.items():
        manifests = [place / collection.replace(".", "/") / "MANIFEST.json" for place in places]
        manifest = next((path for path in manifests if path.is_file()), None)
        if manifest is None:
            pytest.skip("this environment has ansible-core alone, without the collections of PyPI's ansible")
        installed = json.loads(manifest.read_text(encoding="utf-8"))["collection_info"]["version"]
        assert installed in SpecifierSet(version), f"{collection} {installed} is installed, {version} is required"


# Input that violates the rules

VALID_ROLE = {
    "meta/service.yml": "operations: [main, verify]",
    "meta/argument_specs.yml": """
argument_specs:
  main:
    options:
      demo_port: {type: int, description: The port., default: 80}
  verify: {}
""",
    "defaults/main.yml": "demo_port: 80",
    "vars/main.yml": "__demo_unit: demo.service",
    "tasks/main.yml": """
- name: Run it
  holdfast.platform.member: {service: demo, units: ["{{ __demo_unit }}"], port: "{{ demo_port }}"}
  register: __demo_run
- name: Say so
  ansible.builtin.debug: {msg: "{{ __demo_run.changed }}"}
""",
    "tasks/verify.yml": "[]",
    "README.md": "# demo\n## Purpose\n## Inputs\n## Example\n## Idempotence and rollback\n",
}


def role(directory: Path, changes: dict[str, str | None], basename: str = "demo") -> Path:
    """Write the valid role, with some files replaced or omitted (None)."""
    for relative, text in (VALID_ROLE | changes).items():
        if text is not None:
            path = directory / basename / relative
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
    return directory / basename


@pytest.mark.parametrize(
    ("changes", "violation"),
    [
        ({}, None),
        ({"meta/service.yml": None}, "service.yml: missing"),
        ({"tasks/verify.yml": None}, "verify.yml: missing"),
        ({"tasks/extra.yml": "[]"}, "extra.yml: not in the descriptor's operations"),
        ({"tasks/steps/extra.yml": "[]"}, None),
        ({"meta/argument_specs.yml": "argument_specs: {main: {options: {}}}"}, "entry points ['main']"),
        ({"defaults/main.yml": "demo_port: 80\ndemo_host: x"}, "demo_host of defaults/main.yml is missing"),
        ({"defaults/main.yml": "{}"}, "demo_port is not in defaults/main.yml"),
        (
            {"meta/argument_specs.yml": "argument_specs: {main: {options: {a: &x {description: x}, b: *x}}}"},
            "two variables have the description 'x'",
        ),
        ({"defaults/main.yml": "demo_port: 81"}, "documents the default 80"),
        ({"defaults/main.yml": "demo_port: '{{ port | default(81) }}'"}, "it is 81"),
        ({"defaults/main.yml": "demo_port: 'a:{{ port }}'"}, "it is 'a:<port>'"),
        ({"vars/main.yml": "unit: demo.service"}, "internals are __demo_x"),
        ({"README.md": None}, "README.md: missing"),
        ({"README.md": "## Purpose\n"}, "no section '## Example'"),
        ({"meta/main.yml": "dependencies: [other]"}, "roles must not call each other"),
    ],
)
def test_contract_rule_reports_inconsistent_role_files(
    tmp_path: Path, changes: dict[str, str | None], violation: str | None
) -> None:
    violations = rules.contract(role(tmp_path, changes))
    assert violations == [] if violation is None else any(violation in line for line in violations), violations


@pytest.mark.parametrize(
    ("changes", "violation"),
    [
        ({}, None),
        ({"defaults/main.yml": "demo_port: 80\ndemo_host: x"}, "demo_host is not used"),
        ({"vars/main.yml": "__demo_unit: x\n__demo_dead: y"}, "__demo_dead is not used"),
        ({"templates/etc/demo.j2": "{{ __demo_typo }}"}, "__demo_typo is not set anywhere"),
        ({"templates/etc/demo.j2": "{% set __demo_here = 1 %}{{ __demo_here }}"}, None),
        ({"templates/etc/demo.j2": "{{ other_port }}"}, "other_port belongs to the role other"),
        ({"templates/etc/demo.j2": "{other_port: 80}"}, None),
        ({"templates/etc/demo.j2": "# other_port in a comment"}, None),
    ],
)
def test_variable_rule_reports_unused_undefined_and_foreign_variables(
    tmp_path: Path, changes: dict[str, str | None], violation: str | None
) -> None:
    other = role(tmp_path, {"defaults/main.yml": "other_port: 1", "vars/main.yml": "{}"}, "other")
    violations = rules.variables(role(tmp_path, changes), [other])
    assert violations == [] if violation is None else any(violation in line for line in violations), violations


@pytest.mark.parametrize(
    ("file", "text", "violation"),
    [
        ("templates/x.j2", "{{ demo_names | join(' ') }}", "demo_names is used without conversion; write | holdfast"),
        ("templates/x.j2", "{{ demo_names | holdfast.platform.listed | join(' ') }}{{ [demo_names] | flatten }}", None),
        ("templates/x.j2", "{% if demo_on %}x{% endif %}", "demo_on is used without conversion; write | bool"),
        ("templates/x.j2", "{% if demo_on | bool %}x{% endif %}", None),
        ("vars/main.yml", '__demo_on: "{{ demo_on }}"', "demo_on"),
        ("tasks/main.yml", '- a.b.c: {on: "{{ demo_on }}", names: "{{ demo_names }}"}', None),
        ("tasks/main.yml", "- {a.b.c: , when: [x, demo_on]}", "demo_on"),
        ("tasks/main.yml", "- {a.b.c: , when: not demo_on | bool}", None),
    ],
)
def test_conversion_rule_reports_unconverted_lists_and_booleans(
    tmp_path: Path, file: str, text: str, violation: str | None
) -> None:
    specification = (
        "argument_specs: {main: {options: {demo_on: {type: bool}, demo_names: {type: list, elements: str}}}}"
    )
    violations = rules.unconverted_variables(role(tmp_path, {"meta/argument_specs.yml": specification, file: text}))
    assert violations == [] if violation is None else any(violation in line for line in violations), violations


@pytest.mark.parametrize(
    ("place", "command", "valid"),
    [
        ("/var/lib/demo", "-+/bin/rm x", False),
        ("/var/lib/demo", "/bin/rm x", True),
        ("/var/lib/holdfast/demo", "+/bin/rm x", True),
    ],
)
def test_unit_rule_reports_service_owned_env_file_read_by_root(
    tmp_path: Path, place: str, command: str, valid: bool
) -> None:
    unit = "templates/etc/systemd/system/demo.service.d/10.conf.j2"
    text = f"[Service]\nEnvironmentFile=-{{{{ __demo_place }}}}/start.env\nExecStartPost={command}\n"
    assert (rules.units(role(tmp_path, {"vars/main.yml": f"__demo_place: {place}", unit: text})) == []) == valid


@pytest.mark.parametrize(
    ("text", "valid"),
    [
        ("[Service]\nExecStart=/bin/x\n", False),
        ("[Service]\nType=oneshot\nExecStart=/bin/x\n", True),
        ("[Service]\nExecStart=/bin/x\n[Install]\nWantedBy=multi-user.target\n", True),
    ],
)
def test_unit_rule_reports_unit_that_does_not_start_at_boot(tmp_path: Path, text: str, valid: bool) -> None:
    assert (rules.units(role(tmp_path, {"templates/etc/systemd/system/demo.service.j2": text})) == []) == valid


@pytest.mark.parametrize(
    ("text", "violation"),
    [
        ("- name: A\n  ansible.builtin.ping:\n  when: true\n", None),
        ("- name: A\n  ping:\n", "calls ping"),
        ("- name: A\n  ansible.builtin.ping:\n  ignore_errors: true\n", "ignores errors"),
        ("- name: A\n  ansible.builtin.shell: x\n", "uses a shell"),
        ("# a pipe\n- name: A\n  ansible.builtin.shell: x\n", None),
        ("- name: B\n  block:\n    - name: A\n      debug: {}\n", "calls debug"),
        ("- name: A\n  ansible.builtin.ping:\n  when: ansible_os_family == 'x'\n", "write ansible_facts"),
        ("- name: A\n  ansible.builtin.ping:\n  when: ansible_facts['os_family'] == 'x'\n", None),
        ("- hosts: all\n  roles: [short]\n", "role short"),
        ("- hosts: all\n  gather_facts: false\n  tasks:\n    - name: A\n      ping:\n", "calls ping"),
    ],
)
def test_task_style_rule_reports_violations(tmp_path: Path, text: str, violation: str | None) -> None:
    path = tmp_path / "main.yml"
    path.write_text(text, encoding="utf-8")
    violations = rules.task_style(path)
    assert violations == [] if violation is None else any(violation in line for line in violations), violations


DOCUMENTED = "DOCUMENTATION = 'short_description: x\\nversion_added: 1\\nauthor: y'\nEXAMPLES = 'z'\n"


@pytest.mark.parametrize(
    ("kind", "text", "violation"),
    [
        ("callback", DOCUMENTED, None),
        ("filter", DOCUMENTED, "no RETURN"),
        ("modules", f"{DOCUMENTED}RETURN = 'x'\n", "no attributes"),
        ("callback", "", "no DOCUMENTATION"),
    ],
)
def test_plugin_documentation_rule_reports_missing_sections(
    tmp_path: Path, kind: str, text: str, violation: str | None
) -> None:
    path = tmp_path / kind / "x.py"
    path.parent.mkdir()
    path.write_text(text, encoding="utf-8")
    violations = rules.documented(path)
    assert violations == [] if violation is None else any(violation in line for line in violations), violations


def test_plugin_documentation_rule_reads_sidecars(tmp_path: Path) -> None:
    path = tmp_path / "filter/x.yml"
    path.parent.mkdir()
    path.write_text("DOCUMENTATION: {short_description: x, author: y}\nEXAMPLES: z\nRETURN:\n", encoding="utf-8")
    assert rules.documented(path) == [f"{path}: no RETURN", f"{path}: DOCUMENTATION has no version_added"]


@pytest.mark.parametrize(
    ("basename", "text", "valid"),
    [
        ("a.yml", "---\na: 1\n", True),
        ("a.yml", "a: 1\n", False),
        ("a.py", "\n".join((*rules.HEADER, "from __future__ import annotations")), True),
        ("a.py", "\n".join(rules.HEADER), False),
        ("a.py", "print()", False),
        ("a.sh", "\n".join(("#!/bin/sh", *rules.HEADER)), True),
        ("a.sh", "#!/bin/sh", False),
    ],
)
def test_header_rule_reports_missing_headers(tmp_path: Path, basename: str, text: str, valid: bool) -> None:
    path = tmp_path / basename
    path.write_text(text, encoding="utf-8")
    assert (rules.header(path) == []) == valid


@pytest.mark.parametrize(
    ("text", "used"),
    [
        ("- ansible.posix.mount:\n", {"ansible.posix"}),
        ("  community.general.ufw: {x: 1}\n", {"community.general"}),
        ("x: \"{{ lookup('a1.b1.c1', 'd') | e1.f1.g1 }}\"", {"a1.b1", "e1.f1"}),
        ("# ansible.posix.mount:\nserver: a.b.c\n", set()),
    ],
)
def test_used_collections_are_detected_by_fqcn(text: str, used: set[str]) -> None:
    assert rules.collections_used([text]) == used
