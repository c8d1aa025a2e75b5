title: Put a proxy in front of an application in the same pod
items: [ckad/multi-container]
lesson: sidecars
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  token: token
  port: 8000..8999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create configmap proxy --from-literal=default.conf='server { listen <port>; location / { proxy_pass http://127.0.0.1:5678; } }'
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
        containers: [{ name: main, image: hashicorp/http-echo:1.0, args: [-listen=127.0.0.1:5678, -text=<token>] }]
  END
  kubectl -n <namespace> run client --image=busybox:1.36 -- sleep 86400
text: |
  The application of the Deployment `<app>` in the namespace `<namespace>` listens only on `127.0.0.1`. Leave its container as it is.

  1. Add the container `proxy` with the image `nginx:1.27`. Mount the ConfigMap `proxy` at `/etc/nginx/conf.d`.
  2. Create the Service `<app>`, whose port `80` leads to the port of the proxy. You can test it from the Pod `client`.
goals:
  - title: The pod has the proxy with its configuration
    points: 2
    all:
      - { containerOf: deployment/<app>, namespace: <namespace>, name: proxy, image: nginx:1.27 }
      - any:
          - { containerOf: deployment/<app>, namespace: <namespace>, name: proxy, mounts: { configMap: { name: proxy } } }
          - containerOf: deployment/<app>
            namespace: <namespace>
            name: proxy
            mounts: { projected: { sources: [{ configMap: { name: proxy } }] } }
  - title: The Service answers through the proxy
    points: 3
    all:
      - { object: service/<app>, namespace: <namespace>, has: { spec: { ports: [{ port: 80 }] } } }
      - { request: http://<app>, from: pod/client, namespace: <namespace>, is: <token> }
  - title: The application's container is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
    only: [containers.main]
solution: |
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
  +- name: proxy
  +  image: nginx:1.27
  +  volumeMounts:
  +  - name: proxy
  +    mountPath: /etc/nginx/conf.d
  +volumes:
  +- name: proxy
  +  configMap: { name: proxy }
   dnsPolicy: ClusterFirst
  DIFF
  # The ConfigMap has the port.
  kubectl -n <namespace> get configmap proxy -o yaml
  kubectl -n <namespace> expose deployment <app> --port=80 --target-port=<port>
explanation: |
  The containers of a pod share one network address, so the proxy reaches the application on `127.0.0.1`.
earlier:
  0.7.0:
    goals[1]:
      title: The Service answers through the proxy
      points: 3
      request: http://<app>
      from: pod/client
      namespace: <namespace>
      is: <token>
