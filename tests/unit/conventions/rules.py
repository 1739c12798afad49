# Copyright: (c) 2026, Holdfast contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's conventions, as functions that check files and return violations; an empty list means none.

Each violation names the file, the problem and the fix. The rules come from docs/architecture.md (the service
contract) and docs/development.md (style); ansible-lint, ruff and the sanity tests enforce the others.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import yaml
from jinja2 import nodes

from tests.specs import ENVIRONMENT, documented_default

SECTIONS = ("Purpose", "Inputs", "Example", "Idempotence and rollback")
HEADER = (
    "# Copyright: (c) 2026, Holdfast contributors",
    "# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)",
    "# SPDX-License-Identifier: GPL-3.0-or-later",
)
# Keywords of a task or a block: https://docs.ansible.com/ansible/latest/reference_appendices/playbooks_keywords.html
KEYWORDS = frozenset(
    """
    action always any_errors_fatal args async become become_exe become_flags become_method become_user block
    changed_when check_mode collections connection debugger delay delegate_facts delegate_to diff environment
    failed_when ignore_errors ignore_unreachable listen local_action loop loop_control module_defaults name no_log
    notify poll port register remote_user rescue retries run_once tags throttle timeout until vars when
    """.split()
)
BLOCKS = ("block", "rescue", "always", "tasks", "pre_tasks", "post_tasks", "handlers")
# The most common fact variables that `inject_facts_as_vars = false` removes.
INJECTED = re.compile(
    r"(?<![\w'\"])ansible_(?:distribution\w*|os_family|default_ipv[46]|hostname|fqdn|nodename|memtotal_mb|processor\w*|"
    r"architecture|kernel|service_mgr|mounts|interfaces|all_ipv[46]_addresses|python_version|pkg_mgr)\b"
)


def load(path: Path) -> Any:
    """Read a YAML file; return None if it does not exist."""
    return yaml.load(path.read_text(encoding="utf-8"), Loader=yaml.CSafeLoader) if path.is_file() else None


# The service contract


def contract(role: Path) -> list[str]:
    """Check that a service role's entry points, argument specification, defaults and README are consistent."""
    descriptor = load(role / "meta/service.yml")
    if not isinstance(descriptor, dict):
        return [f"{role}/meta/service.yml: missing; every role is a service and has a descriptor"]
    violations = []
    operations = set(descriptor.get("operations", []))
    files = {path.stem for path in (role / "tasks").glob("*.yml")}
    violations += [
        f"{role}/tasks/{operation}.yml: missing; the descriptor lists this entry point"
        for operation in sorted(operations - files)
    ]
    violations += [
        f"{role}/tasks/{name}.yml: not in the descriptor's operations; put included tasks in a subdirectory of tasks/"
        for name in sorted(files - operations)
    ]
    specs = (load(role / "meta/argument_specs.yml") or {}).get("argument_specs", {})
    violations += [
        f"{role}/meta/argument_specs.yml: entry points {sorted(specs)}; the descriptor has {sorted(operations)}"
        for _ in range(set(specs) != operations)
    ]
    if "main" in specs:
        violations += defaults(role, specs["main"].get("options") or {})
    violations += readme(role)
    if (load(role / "meta/main.yml") or {}).get("dependencies"):
        violations.append(
            f"{role}/meta/main.yml: dependencies; roles must not call each other, the playbook orders them"
        )
    return violations


def defaults(role: Path, options: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Check that defaults/main.yml and the argument specification of `main` have the same keys and values."""
    role_defaults = load(role / "defaults/main.yml") or {}
    internal = load(role / "vars/main.yml") or {}
    name, where = role.name, f"{role}/meta/argument_specs.yml"
    violations = [f"{where}: {key} is not in defaults/main.yml" for key in sorted(set(options) - set(role_defaults))]
    violations += [
        f"{where}: {key} of defaults/main.yml is missing; `make specs` writes it"
        for key in sorted(set(role_defaults) - set(options))
    ]
    for key, option in options.items():
        violations += [f"{where}: {key} has no {part}" for part in ("type", "description") if part not in option]
        default = documented_default(role_defaults.get(key), option, role_defaults, role.parent)
        if key in role_defaults and option.get("default") != default:
            violations.append(f"{where}: {key} documents the default {option.get('default')!r}; it is {default!r}")
        explained = re.search("Defaults to|By default", str(option.get("description")))
        if key in role_defaults and default is None and not explained:
            violations.append(f"{where}: {key} has a computed default; end the description with 'Defaults to ...'")
    descriptions = [str(option.get("description")) for option in options.values()]
    violations += [
        f"{where}: two variables have the description '{text}'"
        for text in {*descriptions}
        if descriptions.count(text) > 1
    ]
    violations += [
        f"{role}/defaults/main.yml: {k}; inputs are {name}_x" for k in role_defaults if not k.startswith(f"{name}_")
    ]
    violations += [
        f"{role}/vars/main.yml: {k}; internals are __{name}_x" for k in internal if not k.startswith(f"__{name}_")
    ]
    return violations


def readme(role: Path) -> list[str]:
    """Check that the role's README has the required sections."""
    path = role / "README.md"
    if not path.is_file():
        return [f"{path}: missing; it needs the sections {', '.join(SECTIONS)}"]
    text = path.read_text(encoding="utf-8")
    missing = [section for section in SECTIONS if not re.search(rf"^## {section}$", text, re.MULTILINE)]
    return [f"{path}: no section '## {section}'" for section in missing]


# Variables


def words(role: Path) -> dict[str, set[Path]]:
    """Map each identifier in a role's tasks, templates and variables to the files that contain it.

    Comments and names after a dot (modules, attributes) are ignored.
    """
    files_by_word: dict[str, set[Path]] = {}
    for part in ("tasks", "handlers", "templates", "vars", "defaults"):
        for path in sorted((role / part).rglob("*")):
            if path.is_file():
                for word in identifiers(path.read_text(encoding="utf-8")):
                    files_by_word.setdefault(word, set()).add(path)
    return files_by_word


def identifiers(text: str) -> set[str]:
    """Collect the words that may be variable references; mapping keys are not references."""
    code = re.sub(r"(?m)(^|\s)#\s.*$|\{#.*?#\}", "", text)
    return set(re.findall(r"(?<![\w.\-/])[A-Za-z_]\w*(?!\w|:\s|[\w/-]*\.(?:yml|j2))", code))


def variables(role: Path, others: Sequence[Path]) -> list[str]:
    """Check that a role's variables are both defined and used, and that it reads no variable of another role."""
    used = words(role)
    role_defaults, internal = load(role / "defaults/main.yml") or {}, load(role / "vars/main.yml") or {}
    artifacts = load(Path(__file__).parents[3] / "artifacts.lock.yml")["artifacts"]
    read_by_plugins = {entry.get("variable") for entry in artifacts.values()}
    violations = []
    for key, path in [(key, "defaults") for key in role_defaults] + [(key, "vars") for key in internal]:
        elsewhere = key in read_by_plugins or used.get(key, set()) - {role / path / "main.yml"}
        own = (role / path / "main.yml").read_text(encoding="utf-8")
        if not elsewhere and len(re.findall(rf"(?<!\w){key}(?!\w)", own)) < 2:
            violations.append(f"{role}/{path}/main.yml: {key} is not used")
    defined = set(role_defaults) | set(internal) | set(task_variables(role))
    for word in sorted(used):
        if word.startswith(f"__{role.name}_") and word not in defined:
            violations.append(f"{sorted(used[word])[0]}: {word} is not set anywhere")
    for other in others:
        foreign = set(load(other / "defaults/main.yml") or {}) | set(load(other / "vars/main.yml") or {})
        violations += [
            f"{sorted(used[word])[0]}: {word} belongs to the role {other.name}; add a documented variable to this role"
            for word in sorted(foreign & set(used))
        ]
    return violations


def task_variables(role: Path) -> Iterator[str]:
    """List the variables that a role's tasks set: registered results, loop variables, block and task vars, facts."""
    for path in sorted((role / "tasks").rglob("*.yml")):
        for task in tasks(load(path) or []):
            yield from task.get("vars") or {}
            yield from task.get("ansible.builtin.set_fact") or {}
            registered = task.get("register")
            yield from [registered] if isinstance(registered, str) else registered or []
            yield from (task.get("loop_control") or {}).values()
    for path in sorted((role / "templates").rglob("*.j2")):
        yield from re.findall(r"{%-?\s*(?:set|for|macro)\s+(\w+)", path.read_text(encoding="utf-8"))


# Lists and booleans


def unconverted_variables(role: Path) -> list[str]:
    """Check that a role converts its string lists and booleans before it uses them.

    A plain inventory passes `no` and `10.0.0.1,10.0.0.2` as strings: the first is truthy, and the second iterates as
    characters. A variable that is an entire module argument needs no conversion, because the module knows its type.
    """
    options = ((load(role / "meta/argument_specs.yml") or {}).get("argument_specs", {}).get("main") or {}).get(
        "options"
    )
    kinds = {
        name: option["type"]
        for name, option in (options or {}).items()
        if option["type"] == "bool" or (option["type"] == "list" and option.get("elements") != "dict")
    }
    violations = []
    for path in sorted(
        [
            *role.glob("templates/**/*.j2"),
            *role.glob("defaults/*.yml"),
            *role.glob("vars/*.yml"),
            *role.glob("tasks/**/*.yml"),
        ]
    ):
        texts = [path.read_text(encoding="utf-8")] if path.suffix == ".j2" else list(_templates(load(path)))
        for text in texts:
            tree = ENVIRONMENT.parse(text)
            if path.relative_to(role).parts[0] == "tasks" and _is_single_variable(tree):
                continue
            for node, parents in _nodes(tree):
                name = node.name if isinstance(node, nodes.Name) else ""
                if name in kinds and not _is_converted(node, parents, kinds[name]):
                    conversion = (
                        "bool" if kinds[name] == "bool" else "holdfast.platform.listed, or [x] | flatten for secrets"
                    )
                    violations.append(f"{path}: {name} is used without conversion; write | {conversion}")
    return violations


EXPRESSIONS = ("when", "that", "until", "failed_when", "changed_when")


def _templates(entry: Any, *, bare: bool = False) -> Iterator[str]:
    """List the Jinja templates in a YAML file, including conditionals."""
    if isinstance(entry, Mapping):
        for key, value in entry.items():
            yield from _templates(value, bare=key in EXPRESSIONS)
    elif isinstance(entry, list):
        for value in entry:
            yield from _templates(value, bare=bare)
    elif isinstance(entry, str) and ("{{" in entry or bare):
        yield entry if "{{" in entry else f"{{{{ ({entry}) is true }}}}"


def _is_single_variable(tree: nodes.Template) -> bool:
    """Return whether a template consists of a single variable."""
    outputs = [node.nodes for node in tree.body if isinstance(node, nodes.Output)]
    return len(tree.body) == len(outputs) == 1 and [type(node) for node in outputs[0]] == [nodes.Name]


def _nodes(
    node: nodes.Node, parents: tuple[nodes.Node, ...] = ()
) -> Iterator[tuple[nodes.Node, tuple[nodes.Node, ...]]]:
    yield node, parents
    for child in node.iter_child_nodes():
        yield from _nodes(child, (node, *parents))


def _is_converted(name: nodes.Node, parents: Sequence[nodes.Node], kind: str) -> bool:
    parent, *above = parents
    if kind == "list" and isinstance(parent, nodes.List):
        return isinstance(above[0], nodes.Filter) and above[0].name == "flatten"
    expected = "bool" if kind == "bool" else "holdfast.platform.listed"
    return isinstance(parent, nodes.Filter) and parent.node is name and parent.name == expected


# Units


def units(role: Path) -> list[str]:
    """Check that units start at boot, and that privileged commands (+) get only root-owned environment files."""
    role_vars = load(role / "vars/main.yml") or {}
    violations = []
    for path in sorted(role.glob("templates/**/systemd/system/**/*.j2")):
        text = re.sub(
            r"{{ (\w+) }}", lambda name: str(role_vars.get(name[1], name[0])), path.read_text(encoding="utf-8")
        )
        if re.search(r"^Exec\w+=[-@:]*\+", text, re.MULTILINE):
            violations += [
                f"{path}: {file} may be owned by the service, but root's commands read it; put it in /var/lib/holdfast"
                for file in re.findall(r"^EnvironmentFile=-?(\S+)", text, re.MULTILINE)
                if not file.startswith(("/etc/", "/var/lib/holdfast/"))
            ]
        if path.parent.name == "system" and not re.search(r"^(Type=oneshot|\[Install\])$", text, re.MULTILINE):
            violations.append(f"{path}: nothing starts it after a reboot; give it [Install] WantedBy=multi-user.target")
    return violations


# Tasks


def tasks(entries: Any) -> Iterator[dict[str, Any]]:
    """List all tasks and blocks of a task file or playbook, including nested ones."""
    for entry in entries if isinstance(entries, list) else []:
        if isinstance(entry, dict):
            yield entry
            for part in BLOCKS:
                yield from tasks(entry.get(part))


def task_style(path: Path) -> list[str]:
    """Check a task file or playbook: FQCNs, no ignore_errors, a comment on every shell task, no injected facts."""
    text = path.read_text(encoding="utf-8")
    violations = [f"{path}: {match}; write ansible_facts['x']" for match in sorted(set(INJECTED.findall(text)))]
    for task in tasks(yaml.safe_load(text)):
        name = task.get("name", "a task without a name")
        if "ignore_errors" in task:
            violations.append(f"{path}: '{name}' ignores errors; use failed_when to specify the tolerated error")
        if "hosts" in task or "ansible.builtin.import_playbook" in task:
            roles = [role if isinstance(role, str) else role.get("role", "") for role in task.get("roles", [])]
            violations += [f"{path}: role {role}; write its full name" for role in roles if role.count(".") < 2]
            continue
        for action in sorted(key for key in task if key not in KEYWORDS and not key.startswith("with_")):
            if action.count(".") < 2:
                violations.append(f"{path}: '{name}' calls {action}; write its full name")
            if action == "ansible.builtin.shell" and not _commented(text, str(name)):
                violations.append(f"{path}: '{name}' uses a shell; explain why in a comment above it, or use command")
    return violations


def _commented(text: str, name: str) -> bool:
    lines = text.splitlines()
    return any(
        name in line and lines[number - 1].strip().startswith("#") for number, line in enumerate(lines) if number
    )


# Plugins and files


def documented(path: Path) -> list[str]:
    """Check that a public plugin documents its author, version, examples and return values."""
    texts = _sidecar(path) if path.suffix == ".yml" else _constants(path)
    kind = path.parent.name
    expected = ["DOCUMENTATION", "EXAMPLES"] + (["RETURN"] if kind in ("modules", "filter", "lookup", "test") else [])
    violations = [f"{path}: no {name}" for name in expected if not texts.get(name)]
    documentation = yaml.safe_load(texts.get("DOCUMENTATION") or "") or {}
    keys = ["short_description", "version_added", "author"] + (["attributes"] if kind == "modules" else [])
    violations += [f"{path}: DOCUMENTATION has no {key}" for key in keys if key not in documentation]
    if kind == "modules":
        attributes = documentation.get("attributes") or {}
        missing = [key for key in ("check_mode", "diff_mode") if key not in attributes]
        fragments = set(documentation.get("extends_documentation_fragment", ())) - {"holdfast.platform.internal"}
        violations += [f"{path}: attributes have no {key}" for key in missing if not fragments]
    return violations


def _sidecar(path: Path) -> dict[str, str]:
    return {name: yaml.safe_dump(section) for name, section in load(path).items() if section}


def _constants(path: Path) -> dict[str, str]:
    constants = {}
    for node in ast.parse(path.read_text(encoding="utf-8")).body:
        if (
            isinstance(node, ast.Assign)
            and isinstance(node.value, ast.Constant)
            and isinstance(node.targets[0], ast.Name)
        ):
            constants[node.targets[0].id] = str(node.value.value)
    return constants


def header(path: Path) -> list[str]:
    """Check a file's header: license and copyright for source code, the document start marker for YAML."""
    lines = path.read_text(encoding="utf-8").splitlines()
    if path.suffix in (".yml", ".yaml"):
        return [] if lines[:1] == ["---"] else [f"{path}: starts with {lines[:1]}; YAML must start with ---"]
    start = lines[1:] if lines[:1] and lines[0].startswith("#!") else lines
    if tuple(start[:3]) != HEADER:
        return [f"{path}: no license header; copy the first lines of tests/unit/conventions/rules.py"]
    missing = path.suffix == ".py" and "from __future__ import annotations" not in lines
    return [f"{path}: no 'from __future__ import annotations'"] if missing else []


# Collections that the roles use


def collections_used(texts: Sequence[str]) -> set[str]:
    """Return the collections whose modules or plugins are called by FQCN."""
    collections = set()
    for text in texts:
        code = re.sub(r"(?m)(^|\s)#.*$", "", text)
        collections |= set(
            re.findall(r"(?m)^\s*(?:- )?([a-z]\w+\.[a-z]\w+)\.[a-z]\w+:(?! *\d)(?:\s|$)", code)
        )  # a number: a sysctl key
        collections |= set(re.findall(r"(?:lookup\(|query\(|\bq\()\s*['\"]([a-z]\w+\.[a-z]\w+)\.", code))
        collections |= set(re.findall(r"\|\s*([a-z]\w+\.[a-z]\w+)\.[a-z]\w+", code))
    return collections
