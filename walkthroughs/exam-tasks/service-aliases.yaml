title: Give a Service a name in another namespace
items: [ckad/services, cka/services]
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
  kubectl -n <second> create deployment <other> --image=hashicorp/http-echo:1.0 --replicas=2 -- /http-echo -text=<token>
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  The Deployment `<other>` in the namespace `<second>` listens on port `5678`.

  1. Create the Service `<other>` for it, with the same port. It has no cluster IP: its name resolves to the addresses of the pods.
  2. The Pod `client` in the namespace `<namespace>` calls `http://<app>:5678`. Make that name a DNS alias of the new Service.
goals:
  - title: The Service is headless, and has both pods
    points: 2
    all:
      - { object: service/<other>, namespace: <second>, has: { spec: { clusterIP: None, ports: [{ port: 5678 }] } } }
      - object: endpointslices
        namespace: <second>
        labels: kubernetes.io/service-name=<other>
        where: size(object.endpoints) == 2
        wanted: both pods as endpoints
  - title: The alias leads there
    points: 3
    all:
      - object: service/<app>
        namespace: <namespace>
        has: { spec: { type: ExternalName, externalName: <other>.<second>.svc.cluster.local } }
      - { request: http://<app>:5678, from: pod/client, namespace: <namespace>, is: <token> }
solution: |
  kubectl -n <second> expose deployment <other> --port=5678 --cluster-ip=None
  kubectl -n <namespace> create service externalname <app> --external-name=<other>.<second>.svc.cluster.local
explanation: |
  A Service of type ExternalName is a CNAME record. It needs the full name, because no search path applies to it.
