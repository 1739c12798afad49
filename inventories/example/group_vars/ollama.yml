---
ollama_models:
  nomic-embed-text:v1.5: {}
  llama3.2:3b: {}
