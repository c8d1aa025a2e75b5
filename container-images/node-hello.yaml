# Returns a greeting. The tutorial about Services uses it.
image: gcr.io/google-samples/node-hello
describedTags: ["1.0"]
aliases: [us-docker.pkg.dev/google-samples/containers/gke/node-hello]
sizeMB: 250
ports: [8080]
startTime: 300ms
memory: 20Mi
page: |
  Hello Kubernetes!
