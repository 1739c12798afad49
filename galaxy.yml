---
namespace: holdfast
name: platform
version: 0.1.0
readme: README.md
description: Deploys and operates a highly available platform on bare-metal and VM fleets across failure zones
authors:
  - The Holdfast founders
license:
  - GPL-3.0-or-later
tags: [infrastructure, database, monitoring, networking, linux, security, kubernetes, postgresql, redis, rabbitmq, elasticsearch, consul, kong, backup]
dependencies: {}
repository: https://example.org/holdfast/platform
# The archive holds what a user runs; what belongs to the checkout, its tests and its labs stays here.
build_ignore:
  - "*.tar.gz"
  - .ansible
  - .cache
  - .ci
  - .config
  - .github
  - .gitignore
  - .lab
  - .mypy_cache
  - .pytest_cache
  - .ruff_cache
  - .venv
  - .yamllint.yml
  - Makefile
  - ansible.cfg
  - changelogs/fragments
  - cli
  - collections
  - dashboards.html
  - docs/reference
  - docs/sphinx
  - "docs/*.rst"
  - inventories/*/evidence.jsonl*
  - inventories/*/secrets
  - inventories/full
  - inventories/lab
  - inventories/shared_hosts
  - molecule
  - pyproject.toml
  - tests
