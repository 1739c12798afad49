---
# The issuer of all tokens. Choose it before applications depend on it.
keycloak_url: https://login.example.org

# Single sign-on for Prometheus, Alertmanager, Jaeger, Grafana, Vault and Kubernetes. Add people to the groups in Keycloak.
site_sso:
  realm: staff
  admins: [/ops]
  viewers: [/developers]
