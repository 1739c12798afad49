---
# The tests of the `vault` scenario, with OpenBao and a static seal. The site is inventories/openbao.
scenario:
  name: openbao
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/openbao
  env:
    HOLDFAST_SITE: openbao
