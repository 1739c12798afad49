---
DOCUMENTATION:
  name: dashboard_page
  short_description: Render a site's dashboards as a single HTML page
  version_added: 0.2.0
  author: [Holdfast founders (@holdfast)]
  description:
    - Renders a self-contained HTML file with all charts. The page loads no external resources.
  positional: dashboards, hosts, site
  options:
    _input:
      description:
        - The results of P(holdfast.platform.prometheus_query#module), one for each Prometheus server. Each server has all
          metrics except for its own downtime, so the most complete result is used.
      type: list
      elements: dict
      required: true
    dashboards:
      description: The dashboards, from the view V(dashboards) of P(holdfast.platform.catalog#lookup).
      type: list
      elements: dict
      required: true
    hosts:
      description: All hosts of the site, as returned by P(holdfast.platform.hosts#lookup).
      type: list
      elements: dict
      required: true
    site:
      description: Name of the site.
      type: str
      required: true
  extends_documentation_fragment:
    - holdfast.platform.internal

EXAMPLES: |
  - name: Write the dashboard page
    ansible.builtin.copy:
      content: "{{ [result] | holdfast.platform.dashboard_page(dashboards, hosts, 'north') }}"
      dest: /srv/www/dashboards.html
      mode: "0644"
    vars:
      dashboards: "{{ lookup('holdfast.platform.catalog', 'dashboards') }}"
      hosts: "{{ lookup('holdfast.platform.hosts', 'site') }}"

RETURN:
  _value:
    description: The HTML of the page.
    type: str
