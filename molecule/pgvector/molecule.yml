---
# Vector search by one line on a database, on the default lab: the same answer after a failover, a restore and a drill.
scenario:
  name: pgvector
  test_sequence: [create, prepare, converge, side_effect, destroy]
ansible:
  executor:
    args:
      ansible_playbook:
        - --inventory=${MOLECULE_PROJECT_DIRECTORY}/inventories/lab
        - --extra-vars=@${MOLECULE_PROJECT_DIRECTORY}/molecule/pgvector/vars/databases.yml
