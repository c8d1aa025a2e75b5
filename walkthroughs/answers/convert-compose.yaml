title: How do I convert a Docker Compose file?
topic: tasks
asked:
  - Convert docker compose to Kubernetes
  - Convert a docker-compose file
  - Migrate from Docker Compose
  - Create manifests from a Dockerfile
  - kompose convert
  - What replaces depends_on?
text: |
  Your app already runs with `docker compose up`, and you'd like to see it in Kubernetes. You don't have to start from an empty file.

  In your project's folder, run `kubelab init`. In VS Code, run **Kubelab: Create Manifests from Compose**, and in the web app, paste the Compose file on Home. You get one file for each service in `k8s/`, ready to try. A Dockerfile alone works too.

  Expect more YAML than you had, because Kubernetes splits a Compose service into parts. A Deployment keeps the container running. A Service gives it the name that other containers call. A named volume becomes a PersistentVolumeClaim (PVC), and passwords move into a Secret.

  A few habits don't carry over, and a comment in the files points out each one. There's no `depends_on`: all pods start at once, so your app must retry until its database is ready. A pod can't mount source code from your computer, so the code must be in the image. And Kubernetes doesn't build images, so you push yours to a registry first.
docs:
  title: Translate a Docker Compose File to Kubernetes Resources
  url: https://kubernetes.io/docs/tasks/configure-pod-container/translate-compose-kubernetes/
lesson: containers
example:
  picture: cluster
  start: kubectl create deployment cache --image=redis:7
  situation: Redis runs, but other pods can't call it by name, as they could in Compose.
  look: kubectl get services
  before: kubernetes
  change:
    say: "Give it a Service:"
    run: kubectl expose deployment cache --port=6379
  goal:
    title: Redis has a Service
    object: service/cache
  after: cache.*6379
  explanation: Other pods can now reach Redis at cache:6379. Compose gives each service such a name by itself, but Kubernetes needs a Service for it.
claims:
  - that: the Service leads to the pod
    run: kubectl get endpointslices
    prints: cache.*6379
