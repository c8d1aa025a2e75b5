# Returns the request as JSON.
image: ealen/echo-server
sizeMB: 45
ports: [80]
configuredBy: [PORT]
startTime: 300ms
memory: 20Mi
page: |
  {"host":{"hostname":"{pod}"},"http":{"method":"GET","originalUrl":"{path}"}}
logs:
  - { after: 290ms, line: "Listening on port 80." }
