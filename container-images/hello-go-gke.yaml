# The backend of the task that connects a frontend to a backend.
image: gcr.io/google-samples/hello-go-gke
describedTags: ["1.0"]
aliases: [us-docker.pkg.dev/google-samples/containers/gke/hello-go-gke]
sizeMB: 8
ports: [80]
startTime: 30ms
memory: 3Mi
page: |
  {"message":"Hello"}
