---
# Exact version, such as 7.15.6. If empty, the lock file decides.
oauth2_proxy_version: ""

# Mirror URL for the binary. If empty, the controller uploads it.
oauth2_proxy_mirror_url: ""

# How long a login is valid. After that, the browser returns to Keycloak, so this is also how long a revoked role keeps working.
oauth2_proxy_session: 1h
