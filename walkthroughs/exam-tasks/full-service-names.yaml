title: Give an application the DNS names of its backends
items: [cka/coredns, ckad/services]
lesson: dns
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  other: app
  token: token
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  kubectl -n <second> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <second> expose deployment <other> --port=80 --target-port=5678
  kubectl -n <namespace> create configmap <app> --from-literal=BACKEND=<other>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers:
          - name: main
            image: busybox:1.36
            command: [sh, -c, 'while true; do wget -qO- -T 2 "http://$BACKEND"; sleep 5; done']
            envFrom: [{ configMapRef: { name: <app> } }]
  END
text: |
  The Deployment `<app>` in the namespace `<namespace>` cannot reach the Service `<other>`, which exists elsewhere in the cluster.

  1. Put the fully qualified name of that Service into the application's ConfigMap, and make the application use it.
  2. Write the address of the name server that its pod uses to `/opt/answers/dns.txt`.
goals:
  - title: The ConfigMap has the full name
    points: 2
    object: configmap/<app>
    namespace: <namespace>
    where: object.data.BACKEND.matches('^<other>[.]<second>[.]svc[.]cluster[.]local[.]?(:80)?$')
    wanted: the full name <other>.<second>.svc.cluster.local
  - title: The application gets answers
    points: 2
    all:
      - run: kubectl -n <namespace> exec deployment/<app> -- printenv BACKEND
        about: BACKEND in the running container, which reads the ConfigMap only when it starts
        contains: <other>.<second>
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [command, env.BACKEND.value] }
      - { logs: pods, namespace: <namespace>, labels: app=<app>, contains: <token> }
  - title: The file has the name server
    points: 1
    file: /opt/answers/dns.txt
    sameAs: kubectl -n kube-system get service kube-dns -o jsonpath='{.spec.clusterIP}'
    ignore: "^nameserver "
solution: |
  # The Service is in the namespace <second>.
  kubectl get services -A
  kubectl -n <namespace> exec deployment/<app> -- cat /etc/resolv.conf | awk '/^nameserver/ { print $2 }' > /opt/answers/dns.txt
  kubectl -n <namespace> edit configmap <app> <<'DIFF'
  -BACKEND: <other>
  +BACKEND: <other>.<second>.svc.cluster.local
  DIFF
  kubectl -n <namespace> rollout restart deployment/<app>
explanation: |
  A short name resolves only in the pod's own namespace. Variables from a ConfigMap change only in new containers.
