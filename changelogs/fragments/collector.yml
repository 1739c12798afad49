---
major_changes:
  - The log collector is upstream's ``otelcol-contrib`` release, so a site needs no compiler. Run ``holdfast mirror collector`` before deploying.
minor_changes:
  - "``collector_trace_endpoints`` sends traces to any OTLP endpoint, such as Tempo."
  - New source builds of the modified pause, flannel and kube-network-policies images are named ``holdfast.invalid/<name>``.
bugfixes:
  - Large integers in JSON log lines keep all their digits.
  - A quoted secret in a log line is masked up to its closing quote.
  - A backlog reaches Loki with its original timestamps.
