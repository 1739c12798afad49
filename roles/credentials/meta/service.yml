---
# Service descriptor for the credential files of a host's applications.
kind: stateless
everywhere: true
after: [elasticsearch]    # creates the users that own the API keys
delivers: {variable: credentials_files}
units: []
operations: [main, verify, rotate]
last: [rotate]    # services must accept a new value before their clients use it
