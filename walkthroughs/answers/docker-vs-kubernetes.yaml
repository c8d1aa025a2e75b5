title: Docker, Compose or Kubernetes?
topic: choices
asked:
  - Docker vs Kubernetes
  - Docker Compose vs Kubernetes
  - Docker Swarm vs Kubernetes
  - What is Kubernetes, and why do I need it?
  - What is container orchestration?
  - minikube vs kind vs k3s vs kubeadm
  - minikube vs Kubernetes
  - Is Kubernetes overkill for a small project on a single server?
text: |
  These tools work at different sizes. **Docker** builds images and runs containers on one machine. **Compose** starts several of them from one file. **Kubernetes** runs containers across many machines.

  Imagine your shop runs with Compose on one server, and that server dies at night. Nothing brings the shop back until you do. Kubernetes would start it on another machine. It also decides what runs where, and rolls out updates. That job is called *orchestration*, and Docker Swarm is a simpler tool for it.

  So stay with Compose while one machine is enough. Move to Kubernetes when you must survive a failed machine, or when many teams share servers.

  You keep your images when you move. Kubernetes runs whatever Docker builds, although its nodes usually use [another runtime](answers/container-runtime). Each Compose service becomes a Deployment and a Service, and a named volume becomes a PersistentVolumeClaim (PVC). kubelab can [write these files for you](answers/convert-compose).

  You'll also meet minikube, kind, k3s and kubeadm. They're all ways to get a cluster: the first two on your own computer, and the other two on servers.
docs:
  title: Overview
  url: https://kubernetes.io/docs/concepts/overview/
lesson: containers
example:
  picture: cluster
  start: kubectl create deployment web --image=nginx:1.27 --replicas=4
  situation: Two machines share four copies of a server.
  look: kubectl get pods -o wide
  before: node-1
  change:
    say: "Take one machine out of service:"
    run: kubectl drain node-1 --ignore-daemonsets --delete-emptydir-data
  goal:
    title: All four run on node-2
    object: pods
    has: { spec: { nodeName: node-2 } }
    condition: Ready
    count: 4
  after: '(Running[^\n]*node-2.*){4}'
  explanation: Kubernetes started replacements on the other machine. Compose couldn't have done that, because it knows only one.
claims:
  - that: nodes need no Docker
    run: kubectl get nodes -o wide
    prints: containerd://
