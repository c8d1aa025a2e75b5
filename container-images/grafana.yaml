# Shows metrics as charts.
image: grafana/grafana
sizeMB: 200
ports: [3000]
configuredBy: [GF_SERVER_HTTP_PORT, /etc/grafana]
startTime: 4s
memory: 40Mi
executables: [/run.sh, grafana, grafana-server]
assumedPages: true
page: |
  <a href="/login">Found</a>.
  kubelab simulates Grafana without its web pages and its API.
logs:
  - { after: 3900ms, line: 'logger=http.server t={iso} level=info msg="HTTP Server Listen" address=[::]:3000 protocol=http' }
user: "472:0"
env: { GF_PATHS_DATA: /var/lib/grafana }
files: { /var/lib/grafana/: "" }
versions:
  - { before: "7.2", userName: grafana }
  - { before: "5.1", user: "0" }
data: { folder: "{GF_PATHS_DATA}" }
conditions:
  - when: { unset: [GF_DATABASE_TYPE, GF_DATABASE_URL], cannotWrite: "{data}" }
    log: |-
      GF_PATHS_DATA='{path}' is not writable.
      You may have issues with file permissions.
      mkdir: can't create directory '{path}/plugins': {reason}
    cause: "Grafana must write to {path}, but {obstacle}"
    repair: "{remedy}"
  - when: { mounted: /etc/grafana, unset: [GF_PATHS_CONFIG], missing: /etc/grafana/grafana.ini }
    log: |-
      GF_PATHS_CONFIG='/etc/grafana/grafana.ini' is not readable.
      Error: failed to parse "/etc/grafana/grafana.ini": open /etc/grafana/grafana.ini: no such file or directory
    cause: the volume at /etc/grafana hides all files of the image there, and has no grafana.ini
    repair: Mount single files with subPath, or mount a folder below /etc/grafana/provisioning
  - when: { env: { GF_SERVER_HTTP_ADDR: 127.0.0.1|localhost } }
    effect: loopback
    cause: GF_SERVER_HTTP_ADDR makes Grafana listen only on 127.0.0.1
    repair: Remove the variable
