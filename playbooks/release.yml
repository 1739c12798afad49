---
# Releases a version of an application, and rolls it back if a check fails: holdfast release shop 1.4.0. docs/operations/release.md
#   site_service: the application    release_version: its version    release_sha256: the artifact's checksum
#   release_artifact, release_strategy: instead of the declared ones    release_migration: rerun or skip, after an interrupted migration
- name: Release the application
  ansible.builtin.import_playbook: "{{ lookup('holdfast.platform.plays', 'release') }}"
