# Shows metrics as charts.
image: grafana/grafana
sizeMB: 200
ports: [3000]
configuredBy: [GF_SERVER_HTTP_PORT, /etc/grafana]
startTime: 4s
memory: 40Mi
page: |
  <a href="/login">Found</a>.
logs:
  - { after: 3900ms, line: 'logger=http.server t={iso} level=info msg="HTTP Server Listen" address=[::]:3000 protocol=http' }
user: "472:0"
