---
major_changes:
  - The new service ``keycloak`` runs Keycloak on the site's PostgreSQL, with realms as inventory data and a restore of only its own database.
  - With ``site_sso``, Vault, Grafana, the Kubernetes API, nginx's paths and Kong's routes accept the site's Keycloak. The new service ``oauth2_proxy`` checks
    logins for nginx and Kong.
