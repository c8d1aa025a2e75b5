title: Look into a pod whose image has no shell
items: [ckad/debugging]
lesson: debugging
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run <app> --image=hashicorp/http-echo:1.0 -- -listen=127.0.0.1:<port> -text=<token>
text: |
  The Pod `<app>` in the namespace `<namespace>` has no shell. It serves a status page on `127.0.0.1:<port>`.

  1. Add the ephemeral container `probe` with the image `busybox:1.36` to the pod.
  2. Write the status page to `/opt/answers/status.txt`.
goals:
  - title: The pod has the ephemeral container
    points: 2
    all:
      - { object: pod/<app>, namespace: <namespace>, has: { spec: { ephemeralContainers: [{ name: probe, image: busybox:1.36 }] } } }
      - { unchanged: pod/<app>, namespace: <namespace>, only: [uid] }
  - title: The file has the page
    points: 2
    file: /opt/answers/status.txt
    is: <token>
solution: |
  kubectl -n <namespace> debug <app> -c probe --image=busybox:1.36 -- sleep 600
  sleep 10
  kubectl -n <namespace> exec <app> -c probe -- wget -qO- 127.0.0.1:<port> > /opt/answers/status.txt
explanation: |
  An ephemeral container joins the network of a running pod, and brings its own tools.
