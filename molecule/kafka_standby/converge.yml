---
- name: Converge the site with the release that has MirrorMaker
  ansible.builtin.import_playbook: ../kafka_upgrade/converge.yml
