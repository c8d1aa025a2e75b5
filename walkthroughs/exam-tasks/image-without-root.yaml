title: Change an image, so that it runs without root
items: [ckad/images, ckad/security]
lesson: images
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  uid: 2000..9000
  token: token
start: |
  mkdir -p /opt/<app>
  cd /opt/<app>
  cat > Dockerfile <<'END'
  FROM alpine:3.20
  COPY worker.sh /worker.sh
  CMD ["sh", "/worker.sh"]
  END
  printf '%s\n' 'echo "worker <token> runs as $(id -u)"' 'exec sleep infinity' > worker.sh
  docker build -q -t registry.lab.example/public/<app>:v1 .
  docker push -q registry.lab.example/public/<app>:v1
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=registry.lab.example/public/<app>:v1 --dry-run=client -o yaml |
    kubectl patch --local -f - -o yaml -p '{"spec":{"template":{"spec":{"securityContext":{"runAsNonRoot":true}}}}}' | kubectl -n <namespace> apply -f -
text: |
  The pod of the Deployment `<app>` in the namespace `<namespace>` does not start, because its image runs as root. The sources are in `/opt/<app>`.

  1. Change the image, so that it runs as the user `<uid>`.
  2. Push it as `registry.lab.example/public/<app>:v2`. This needs no login.
  3. Let the Deployment use it. Do not change its security context.
goals:
  - title: The security context is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
    only: [securityContext]
  - title: The pod runs the new image
    points: 2
    object: pods
    namespace: <namespace>
    labels: app=<app>
    has: { spec: { containers: [{ image: registry.lab.example/public/<app>:v2 }] } }
    condition: Ready
  - title: The worker runs as the user
    points: 2
    all:
      - { logs: pods, namespace: <namespace>, labels: app=<app>, contains: worker <token> runs as <uid> }
      - run: kubectl -n <namespace> exec deployment/<app> -- id -u
        about: the user of the container
        is: <uid>
solution: |
  cd /opt/<app>
  vi Dockerfile <<'DIFF'
   COPY worker.sh /worker.sh
  +USER <uid>
  DIFF
  docker build -t registry.lab.example/public/<app>:v2 .
  docker push registry.lab.example/public/<app>:v2
  kubectl -n <namespace> set image deployment/<app> <app>=registry.lab.example/public/<app>:v2
explanation: |
  `USER` must be a number. With a name, the kubelet cannot verify `runAsNonRoot`, and refuses the container.
