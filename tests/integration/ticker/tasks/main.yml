---
- name: Issue the certificate
  holdfast.platform.certificate:
    service: ticker

- name: Create the state directory
  ansible.builtin.file: {path: /var/lib/ticker, state: directory, mode: "0755"}

- name: Appoint the first leader
  ansible.builtin.copy: {dest: /var/lib/ticker/leader, content: "", mode: "0644"}
  when: inventory_hostname == groups['ticker'][0]

- name: Install the unit
  ansible.builtin.copy:
    dest: /etc/systemd/system/ticker.service
    mode: "0644"
    content: |
      [Service]
      WorkingDirectory=/var/lib/ticker
      ExecStart=/usr/bin/python3 -c "import http.server as h, ssl; \
        s = h.ThreadingHTTPServer(('', 8443), h.SimpleHTTPRequestHandler); \
        c = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH); \
        c.load_cert_chain('/etc/holdfast/pki/ticker/ticker.crt', '/etc/holdfast/pki/ticker/ticker.key'); \
        s.socket = c.wrap_socket(s.socket, server_side=True); s.serve_forever()"
      [Install]
      WantedBy=multi-user.target

- name: Start the member
  holdfast.platform.member:
    service: ticker
    units: [ticker.service]
    ready: {url: "https://{{ address }}:8443/", ca: /etc/holdfast/ca.crt}
