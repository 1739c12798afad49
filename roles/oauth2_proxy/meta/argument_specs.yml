---
argument_specs:
  main:
    short_description: Check logins for nginx and Kong
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      oauth2_proxy_version:
        description: Exact version, such as 7.15.6. If empty, the lock file decides.
        type: str
        default: ''
      oauth2_proxy_mirror_url:
        description: Mirror URL for the binary. If empty, the controller uploads it.
        type: str
        default: ''
      oauth2_proxy_session:
        type: raw
        description: How long a login is valid. After that, the browser returns to Keycloak, so this is also how long a revoked
          role keeps working.
        default: 1h
  verify:
    short_description: Check OAuth2 Proxy
    description: Takes the variables of the main entry point. Read-only.
    options: {}
