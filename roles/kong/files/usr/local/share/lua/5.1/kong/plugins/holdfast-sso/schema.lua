-- Managed by Ansible.
return {
  name = "holdfast-sso",
  fields = {
    { config = { type = "record", fields = {
      -- The global instance: all hosts that have a protected route.
      { hosts = { type = "array", elements = { type = "string" }, default = {} } },
      -- The instance of a service or route: the required role or group. Without one, the route is public.
      { group = { type = "string" } },
    } } },
  },
}
