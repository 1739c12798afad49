---
# A kubeadm cluster across three zones: bootstrap, reconciliation and workload traffic.
scenario:
  name: kubernetes
  test_sequence:
    - create
    - prepare
    - check
    - converge
    - side_effect
    - side_effect ../shared/unchanged_in_check_mode.yml
    - verify
    - destroy
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/kubernetes
  env:
    HOLDFAST_SITE: kubernetes
  playbooks:
    side_effect: ../shared/unchanged.yml
