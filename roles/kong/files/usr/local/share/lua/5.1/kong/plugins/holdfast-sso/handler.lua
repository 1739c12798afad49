-- Managed by Ansible.
-- Single sign-on. OAuth2 Proxy on this host verifies sessions and tokens; this plugin only asks it.
local http = require "resty.http"

local SOCKET, TIMEOUT_MS = "unix:/run/oauth2-proxy.sock", 30000
local SESSION_COOKIE = [[(?:^|;) *__Host-holdfast(?:_\d+)?=[^;]*]]
local IDENTITY = {
  ["X-Forwarded-User"] = "X-Auth-Request-Preferred-Username",
  ["X-Forwarded-Groups"] = "X-Auth-Request-Groups",
}

-- Runs after `cors`, and before Kong's authentication plugins.
local Handler = { PRIORITY = 1500, VERSION = "1.0.0" }

-- Remove the session and any claimed identity from the upstream's request. Returns the client's cookies.
local function sanitize()
  local state = kong.ctx.plugin
  if state.cookies == nil then
    state.cookies = ngx.var.http_cookie or ""
    local others = ngx.re.gsub(state.cookies, SESSION_COOKIE, "", "jo"):gsub("^[; ]+", "")
    ngx.req.set_header("Cookie", others ~= "" and others or nil)
    for name in pairs(IDENTITY) do
      ngx.req.clear_header(name)
      ngx.req.clear_header((name:gsub("-", "_")))  -- CGI and WSGI treat both spellings as one
    end
  end
  return state.cookies
end

-- Send a GET to the proxy, and return its response with the body. Without a response, reject the request.
local function ask(path, headers)
  headers["Host"] = ngx.var.http_host or ngx.var.host
  headers["Cookie"] = sanitize()
  headers["Authorization"] = ngx.var.http_authorization
  headers["X-Forwarded-Proto"] = "https"
  headers["X-Real-IP"] = kong.client.get_forwarded_ip()
  local client = http.new()
  client:set_timeout(TIMEOUT_MS)
  -- Connections are not reused: during a restart of the proxy, only new ones wait in its socket.
  local response, problem = client:connect({ host = SOCKET })
  if response then
    response, problem = client:request({ path = path, headers = headers })
  end
  if response then
    response.body, problem = response:read_body()
  end
  client:close()
  if not response or not response.body then
    kong.log.err("no response from OAuth2 Proxy: ", problem)
    return kong.response.error(503, "Single sign-on is unavailable")
  end
  return response
end

local function relay(response)
  local headers = {}
  for _, name in ipairs({ "Cache-Control", "Content-Type", "Location", "Set-Cookie" }) do
    headers[name] = response.headers[name]
  end
  return kong.response.exit(response.status, response.body, headers)
end

-- Kong runs this phase before routing and only for the global instance, so no route can take the login's paths.
function Handler:rewrite(conf)
  for _, host in ipairs(conf.hosts) do
    if host == ngx.var.host then
      sanitize()
      if ngx.var.request_uri:sub(1, 8) == "/oauth2/" then
        return relay(ask(ngx.var.request_uri, {}))
      end
    end
  end
end

function Handler:access(conf)
  if not conf.group then
    return
  end
  local response = ask("/oauth2/auth?" .. ngx.encode_args({ allowed_groups = conf.group }), {})
  if response.status == 202 then
    for name, source in pairs(IDENTITY) do
      ngx.req.set_header(name, response.headers[source])
    end
  elseif response.status == 403 then
    return kong.response.error(403, "Your roles and groups do not allow this request")
  elseif response.status ~= 401 then
    kong.log.err("OAuth2 Proxy responded with status ", response.status)
    return kong.response.error(503, "Single sign-on is unavailable")
  elseif ngx.req.get_method() == "GET" and (ngx.var.http_accept or ""):find("text/html", 1, true) then
    return relay(ask("/oauth2/start", { ["X-Auth-Request-Redirect"] = ngx.var.request_uri }))
  else
    return kong.response.error(401, "Unauthorized", { ["WWW-Authenticate"] = "Bearer" })
  end
end

return Handler
