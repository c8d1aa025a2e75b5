# The Apache web server.
image: httpd
tags:
  newest: ["2.4.68"]
  lines: ["2.2.34"]
sizeMB: 60
server: [httpd]
ports: [80]
configuredBy: [/usr/local/apache2/conf]
startTime: 120ms
memory: 6Mi
stop:
  after: 120ms
  logs: ["[{apache}] [mpm_event:notice] [pid 1:tid 1] AH00492: caught SIGWINCH, shutting down gracefully"]
writes:
  - {
      path: /usr/local/apache2/logs/httpd.pid,
      error: "[{apache}] [core:error] [pid 1:tid 1] ({code}){reason}: AH00099: could not create {path}",
    }
executables: [httpd-foreground, httpd]
tools: [apachectl, ab]
contents: debian
page: |
  <html><body><h1>It works!</h1></body></html>
logs:
  - {
      after: 90ms,
      line: "[{apache}] [mpm_event:notice] [pid 1:tid 1] AH00489: Apache/{version} (Unix) configured -- resuming normal operations",
    }
  - { after: 92ms, line: "[{apache}] [core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'" }
env: { HTTPD_VERSION: "{version}" }
