---
minor_changes:
  - of_hosts - new lookup. It gives a variable of other hosts, also of those that AWX leaves out of a job.
bugfixes:
  - >-
    Jobs of AWX with slices or disabled hosts know the services and variables of the other hosts. A bastion stopped to forward, firewalls shut out
    holders of credentials, collectors were passed over, and Elasticsearch and Kubernetes failed. Import the inventory again.
  - >-
    A job of AWX is refused when it would write secrets into its copy of the project, rotate without all hosts, or run without the site's own services.
    ``docs/operations/awx.md`` has more.
  - rotate, restore, upgrade - stop before their first change at a host whose server the site has not set up.
