---
argument_specs:
  main:
    short_description: Serve language models with Ollama, behind TLS and API keys
    version_added: 1.0.0
    description: The variables of defaults/main.yml, with their types.
    options:
      ollama_models:
        description: 'Models by name, such as llama3.2:3b. Each may have `source` (registry or mirror), the `digest` that
          `ollama list` shows, and `state: absent`.'
        type: dict
        default: {}
      ollama_users:
        description: Users by name, each with the `secret` that is its API key.
        type: dict
        default: {}
      ollama_rotation_drain:
        description: Time for which an old key stays valid after the applications have received the new one, in seconds or
          with a unit such as 10m.
        type: raw
        default: 30
      ollama_pull_timeout:
        description: How long a run waits for a host to pull one model, in seconds or with a unit. The next run resumes the
          download.
        type: raw
        default: 1h
      ollama_environment:
        description: 'Environment variables of the server, such as {OLLAMA_KEEP_ALIVE: 24h}. A change restarts the members
          one at a time.'
        type: dict
        default: {}
      ollama_version:
        description: Exact Ollama release, such as 0.24.0. Set it in group_vars/all. If empty, the lock file decides.
        type: str
        default: ''
      ollama_mirror_url:
        description: URL of a web server that serves the mirror directory. If empty, the controller uploads the archive and
          the mirror's models.
        type: str
        default: ''
  verify:
    short_description: Check the servers and their models
    description: Read-only. Fails unless all members have the declared models, in the same version.
    options: {}
