---
# Logins in Chromium to the monitoring pages, a protected path and Vault, also after the loss of all hosts. The site is inventories/sso.
scenario:
  name: sso
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/sso
  env:
    HOLDFAST_SITE: sso
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
