# Responds with its name and address.
image: traefik/whoami
aliases: [containous/whoami, jwilder/whoami]
sizeMB: 3
server: [whoami]
ports: [80]
configuredBy: [WHOAMI_PORT_NUMBER]
startTime: 20ms
memory: 2Mi
contents: none
executables: [/whoami]
page: |
  Hostname: {pod}
  IP: {ip}
  RemoteAddr: {client}
  GET {path} HTTP/1.1
logs:
  - { after: 15ms, line: "{slashed} Starting up on port 80" }
