---
# Settings shared by all scenarios. They run on a dedicated lab, which `make` names `molecule`, with the inventory inventories/lab.
prerun: false                    # prerun would install a copy of this collection that shadows the checkout
shared_state: true               # the scenario `default` owns create and destroy
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/lab
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    ANSIBLE_COLLECTIONS_PATH: ${MOLECULE_PROJECT_DIRECTORY}/collections
    HOLDFAST_LAB: ${HOLDFAST_LAB}
    ANSIBLE_CALLBACK_PLUGINS: ${MOLECULE_PROJECT_DIRECTORY}/molecule/shared/callback
    ANSIBLE_CALLBACKS_ENABLED: failures
  playbooks:
    prepare: ../shared/fresh.yml
scenario:
  # `idempotence` parses the recap of Ansible's default callback, so shared/unchanged.yml checks our callback's statistics instead.
  # Molecule's `check` step asserts nothing, so shared/unchanged_in_check_mode.yml makes the assertions.
  test_sequence:
    - create
    - prepare
    - check
    - converge
    - side_effect ../shared/unchanged.yml
    - side_effect ../shared/unchanged_in_check_mode.yml
    - verify
    - side_effect
    - destroy
