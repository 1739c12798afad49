---
# Public key that must have signed each artifact, as a path that starts at the inventory directory, or as one of cosign's KMS URIs.
application_cosign_key: ""
# Lowest severity of a Trivy finding that stops a release: LOW, MEDIUM, HIGH or CRITICAL. Empty turns the gate off.
application_trivy: ""
# Whether a failed check of Checkov stops a release.
application_checkov: false
