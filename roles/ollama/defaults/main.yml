---
# Models and users
# ----------------
# Models by name, such as llama3.2:3b. Each may have `source` (registry or mirror), the `digest` that `ollama list` shows, and `state: absent`.
ollama_models: {}

# Users by name, each with the `secret` that is its API key.
ollama_users: {}

# Time for which an old key stays valid after the applications have received the new one, in seconds or with a unit such as 10m.
ollama_rotation_drain: 30

# How long a run waits for a host to pull one model, in seconds or with a unit. The next run resumes the download.
ollama_pull_timeout: 1h

# Server
# ------
# Environment variables of the server, such as {OLLAMA_KEEP_ALIVE: 24h}. A change restarts the members one at a time.
ollama_environment: {}

# Exact Ollama release, such as 0.24.0. Set it in group_vars/all. If empty, the lock file decides.
ollama_version: ""

# URL of a web server that serves the mirror directory. If empty, the controller uploads the archive and the mirror's models.
ollama_mirror_url: ""
