---
# The controller's SSH user. Create it, with sudo, when you install a host.
ansible_user: deploy

# Add each account's public keys: [ssh-ed25519 AAAA... comment]. Without a key, nobody can log in to it.
base_users:
  oncall: {keys: []}
  auditor: {keys: [], sudo: false}

base_time_servers: [time-a.example.org, time-b.example.org, time-c.example.org]
