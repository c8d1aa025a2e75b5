# Returns the request. Many tutorials for Services and Ingresses use it.
image: registry.k8s.io/echoserver
aliases: [k8s.gcr.io/echoserver, gcr.io/google_containers/echoserver, gcr.io/google-containers/echoserver]
tags:
  newest: ["1.10"]
sizeMB: 40
ports: [8080]
startTime: 120ms
memory: 4Mi
executables: [nginx]
page: |
  CLIENT VALUES:
  client_address={client}
  command=GET
  real path={path}
  SERVER VALUES:
  server_version=nginx: 1.10.0
  hostname={pod}
