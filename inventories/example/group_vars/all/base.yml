---
# The controller's SSH user: one of the accounts below, or the account created when the host was installed.
ansible_user: deploy

# The administrators of the hosts.
base_users:
  anna:
    keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIO9meizarpxCciGvdfHl2iAPtrQpV8Iq9aM/quoJl0+t anna@north.example.org]
  ben:
    keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPIPyCH2Me8En0hvWInYt6MeCu/Ix9NLbMYJQgP9c3fS ben@north.example.org]
    sudo: false

# The site's own time servers, one in each zone's network.
base_time_servers: [time-a.north.example.org, time-b.north.example.org, time-c.north.example.org]
