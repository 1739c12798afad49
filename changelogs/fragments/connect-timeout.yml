---
bugfixes:
  - Connecting to the API of a powered-off or frozen member fails after 15 seconds, instead of after the request's timeout of up to two minutes.
  - A pinned or installed Loki older than 3.4 is refused with a message that names the version.
