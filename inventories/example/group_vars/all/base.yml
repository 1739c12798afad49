---
# The controller's SSH user. Create it, with sudo, when you install a host.
ansible_user: deploy

# Further accounts on all hosts, with your own public keys.
# base_users:
#   oncall: {keys: [ssh-ed25519 AAAA...]}
#   auditor: {keys: [ssh-ed25519 AAAA...], sudo: false}

base_time_servers: [time-a.example.org, time-b.example.org, time-c.example.org]
