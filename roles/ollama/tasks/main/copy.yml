---
# A blob is named after its checksum, so one that exists is complete. The manifest comes last, because it makes the model visible.
- name: Create the directories
  ansible.builtin.file:
    path: "{{ __ollama_store }}/{{ __ollama_directory }}"
    state: directory
    owner: ollama
    group: ollama
    mode: "0755"
    follow: false
  loop: [blobs, "{{ __ollama_model.manifest | dirname }}"]
  loop_control: {loop_var: __ollama_directory}

- name: Upload the blobs
  ansible.builtin.copy:
    src: "{{ __ollama_model.store }}/blobs/sha256-{{ __ollama_blob }}"
    dest: "{{ __ollama_store }}/blobs/sha256-{{ __ollama_blob }}"
    force: false
    validate: sh -c 'echo "{{ __ollama_blob }}  $0" | sha256sum --check' %s
    owner: ollama
    group: ollama
    mode: "0644"
  loop: "{{ [] if ollama_mirror_url else __ollama_model.blobs }}"
  loop_control: {loop_var: __ollama_blob}

- name: Download the blobs
  ansible.builtin.get_url:
    url: "{{ ollama_mirror_url.rstrip('/') }}/models/blobs/sha256-{{ __ollama_blob }}"
    dest: "{{ __ollama_store }}/blobs/sha256-{{ __ollama_blob }}"
    tmp_dest: "{{ __ollama_store }}"
    checksum: "sha256:{{ __ollama_blob }}"
    owner: ollama
    group: ollama
    mode: "0644"
  loop: "{{ __ollama_model.blobs if ollama_mirror_url else [] }}"
  loop_control: {loop_var: __ollama_blob}

- name: Upload the manifest
  ansible.builtin.copy:
    src: "{{ __ollama_model.store }}/{{ __ollama_model.manifest }}"
    dest: "{{ __ollama_store }}/{{ __ollama_model.manifest }}"
    owner: ollama
    group: ollama
    mode: "0644"
