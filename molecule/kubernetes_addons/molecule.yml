---
# cert-manager, External Secrets and Velero: rotations, a drill and a restore.
scenario:
  name: kubernetes_addons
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
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes_addons
  env:
    HOLDFAST_SITE: kubernetes_addons
  playbooks:
    prepare: ../shared/fresh_with_bucket.yml
