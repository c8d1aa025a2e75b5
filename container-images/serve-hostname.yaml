# Returns the name of its pod. The task about debugging Services uses it.
image: registry.k8s.io/serve_hostname
aliases: [k8s.gcr.io/serve_hostname, gcr.io/google_containers/serve_hostname]
sizeMB: 6
server: [agnhost, serve-hostname]
ports: [9376]
startTime: 30ms
memory: 3Mi
contents: none
executables: [/serve_hostname]
