# Creates the certificate of a webhook, and writes it into the webhook's configuration.
image: registry.k8s.io/ingress-nginx/kube-webhook-certgen
aliases: [k8s.gcr.io/ingress-nginx/kube-webhook-certgen, ghcr.io/jkroepke/kube-webhook-certgen, jettech/kube-webhook-certgen]
sizeMB: 20
server: [kube-webhook-certgen]
ports: []
startTime: 20ms
memory: 10Mi
executables: [/kube-webhook-certgen]
contents: none
exit: { after: 20ms, code: 0 }
