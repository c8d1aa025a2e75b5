title: Let nginx accept only TLS 1.3
items: [cka/configuration, ckad/configmaps]
lesson: ingress
minutes: 6
values:
  namespace: namespace
  app: app
  token: token
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
start: |
  kubectl create namespace <namespace>
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=<app>.example -keyout tls.key -out tls.crt
  kubectl -n <namespace> create secret tls <app>-tls --cert=tls.crt --key=tls.key
  rm tls.crt tls.key
  kubectl -n <namespace> create -f - <<'END'
  apiVersion: v1
  kind: ConfigMap
  metadata: { name: <app>-site }
  data:
    site.conf: |
      server {
        listen 443 ssl;
        ssl_certificate /etc/tls/tls.crt;
        ssl_certificate_key /etc/tls/tls.key;
        ssl_protocols TLSv1.2 TLSv1.3;
        location / { return 200 "<token>\n"; }
      }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        volumes: [{ name: site, configMap: { name: <app>-site } }, { name: tls, secret: { secretName: <app>-tls } }]
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }, { name: tls, mountPath: /etc/tls }]
  END
  kubectl -n <namespace> expose deployment <app> --type=LoadBalancer --port=443
  kubectl -n <namespace> rollout status deployment/<app>
text: |
  The Deployment `<app>` in the namespace `<namespace>` serves HTTPS with nginx, behind the Service `<app>`.

  An audit demands that it accepts TLS 1.3 and no older version. Change its ConfigMap, and make the change take effect.
  Keep the site's content and the Deployment's settings.
goals:
  - title: The ConfigMap allows only TLS 1.3
    points: 1
    run: |
      kubectl -n <namespace> get configmap <app>-site -o json | jq -r '.data[]' | sed 's/#.*//' | grep -oE '(TLS|SSL)v[0-9.]+' | sort -u
    is: TLSv1.3
    about: the TLS versions in the ConfigMap <app>-site
  - title: The site answers with TLS 1.3, and refuses TLS 1.2
    points: 3
    all:
      - { request: https://<app>.example/, via: service/<app>, namespace: <namespace>, is: <token> }
      - run: |
          kubectl -n <namespace> exec deployment/<app> -- curl -sk --tls-max 1.2 https://localhost
          [ $? = 35 ]
        about: a request with TLS 1.2
        wanted: a failed handshake
        failed: The running nginx still accepts TLS 1.2. It reads its configuration only when it starts or reloads.
  - title: The Deployment keeps its settings
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  # The volumes name the ConfigMap.
  kubectl -n <namespace> describe deployment <app>
  kubectl -n <namespace> edit configmap <app>-site <<'DIFF'
  -ssl_protocols TLSv1.2 TLSv1.3;
  +ssl_protocols TLSv1.3;
  DIFF
  kubectl -n <namespace> rollout restart deployment/<app>
explanation: |
  The kubelet updates the mounted file, but nginx reads it only when it starts or reloads.
  To check the result, call the Service's address with `curl -k --tls-max 1.2`. The handshake must fail.
