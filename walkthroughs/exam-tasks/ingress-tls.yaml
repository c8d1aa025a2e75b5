title: Serve an Ingress over HTTPS
items: [ckad/ingress, cka/ingress]
lesson: ingress
minutes: 7
values:
  namespace: namespace
  app: app
  token: token
cluster: { kubernetes: "1.37", preset: managed, workers: 2 }
install: [ingress-nginx.yaml]
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj /CN=<app>.example \
    -addext subjectAltName=DNS:<app>.example -keyout /opt/course/site.key -out /opt/course/site.crt
  kubectl -n <namespace> create deployment <app> --image=hashicorp/http-echo:1.0 -- /http-echo -text=<token>
  kubectl -n <namespace> expose deployment <app> --port=80 --target-port=5678
text: |
  `/opt/course` has a certificate and a key for `<app>.example`.

  1. Store them in the TLS Secret `<app>-tls` in the namespace `<namespace>`.
  2. Create the Ingress `<app>`. It serves all paths of `https://<app>.example` from the Service `<app>`, with this certificate.
goals:
  - title: The Secret has the certificate
    points: 2
    all:
      - { object: secret/<app>-tls, namespace: <namespace>, has: { type: kubernetes.io/tls } }
      - run: kubectl -n <namespace> get secret <app>-tls -o jsonpath='{.data.tls\.crt}' | base64 -d
        sameAs: cat /opt/course/site.crt
        about: the certificate in the Secret
      - { unchanged: /opt/course/site.crt }
  - title: HTTPS answers with it
    points: 3
    all:
      - { object: ingress/<app>, namespace: <namespace>, has: { spec: { tls: [{ secretName: <app>-tls }] } } }
      - { request: https://<app>.example/any, via: ingress/<app>, namespace: <namespace>, ca: /opt/course/site.crt, is: <token> }
solution: |
  kubectl -n <namespace> create secret tls <app>-tls --cert=/opt/course/site.crt --key=/opt/course/site.key
  kubectl -n <namespace> create ingress <app> --rule='<app>.example/*=<app>:80,tls=<app>-tls'
explanation: |
  The controller picks the certificate by the host in `spec.tls`. The Secret must be in the namespace of the Ingress.
