title: Repair two Services that do not answer
items: [cka/repair-network, ckad/services]
lesson: services
minutes: 6
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  other: app
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=2
  kubectl -n <namespace> create deployment <other> --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:<port> -text=ok
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Service
  metadata: { name: <app> }
  spec: { selector: { app: <app>, tier: web }, ports: [{ port: 80 }] }
  END
  kubectl -n <namespace> expose deployment <other> --port=80 --target-port=5678
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
  sleep 15
  kubectl -n <namespace> get deployments,pods -l app -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects > /var/tmp/.before
text: |
  In the namespace `<namespace>`, the Pod `client` gets no answer from port 80 of the Services `<app>` and `<other>`.

  Each Service must lead to the Deployment with its name. Do not change the Deployments or their pods.
goals:
  - title: <app> answers
    points: 2
    run: kubectl -n <namespace> exec client -- wget -qO- -T 3 <app>
    contains: nginx
  - title: <other> answers
    points: 2
    run: kubectl -n <namespace> exec client -- wget -qO- -T 3 <other>
    is: ok
  - title: The Deployments and pods are unchanged
    points: 0
    run: |
      kubectl -n <namespace> get deployments,pods -l app -o custom-columns=:metadata.uid,:metadata.labels,:spec,:data,:rules,:subjects |
        cmp - /var/tmp/.before
solution: |
  kubectl -n <namespace> get endpointslices
  kubectl -n <namespace> set selector service <app> app=<app>
  kubectl -n <namespace> logs deployment/<other>
  kubectl -n <namespace> patch service <other> -p '{"spec":{"ports":[{"port":80,"targetPort":<port>}]}}'
explanation: |
  A Service without endpoints has a wrong selector, or no ready pod. A refused connection to an endpoint points to the target port.
