---
# Lab hosts share a few cores, on which the optimizing compiler would slow down every start.
keycloak_heap: 384MiB
keycloak_java_options: [-XX:TieredStopAtLevel=1]
keycloak_key_publication: 10s
