---
# What the rest of the house knows of the credentials that a host's own programs use.
kind: stateless
everywhere: true
after: [elasticsearch]    # which makes the users that API keys are made by
units: []
verbs: [main, verify, rotate]
last: [rotate]    # services take a new value before who uses it does
