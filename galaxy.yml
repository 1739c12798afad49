---
namespace: holdfast
name: platform
version: 0.2.0
readme: README.md
description: Deploys and operates a highly available platform on bare-metal and VM fleets across failure zones
authors:
  - The Holdfast founders
license:
  - GPL-3.0-or-later
tags: [infrastructure, database, monitoring, networking, linux, security, kubernetes, postgresql, redis, rabbitmq, elasticsearch, consul, kong, backup]
dependencies: {}
repository: https://example.org/holdfast/platform
homepage: https://example.org/holdfast/platform
documentation: https://example.org/holdfast/platform/docs
issues: https://example.org/holdfast/platform/issues
# The archive has only what users run, without the tests, labs and development files.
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
  - examples
  - dashboards.html
  - report.html
  - docs/reference
  - docs/sphinx
  - "docs/*.rst"
  - inventories/*/evidence.jsonl*
  - inventories/*/secrets
  # Every inventory but `example` is a lab.
  - inventories/[!e]*
  - inventories/edge
  - inventories/elasticsearch
  - molecule
  - pyproject.toml
  - tests
