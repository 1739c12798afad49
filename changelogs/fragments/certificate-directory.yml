---
bugfixes:
  - >-
    ``CertificateExpiringSoon`` and ``holdfast verify`` cover Elasticsearch's certificate, and any other that the ``certificate`` module writes to a
    ``directory`` of its own.
