title: Ingress, Gateway or LoadBalancer?
topic: choices
fields: [ingressClassName, gatewayClassName, Ingress:rules]
asked:
  - Ingress vs LoadBalancer
  - Ingress vs Service or NodePort
  - Ingress vs Gateway API
  - Ingress vs ingress controller
  - What is an Ingress?
  - Ingress address is empty
  - Ingress is not working
  - "Ingress or LoadBalancer: do I need both?"
  - nginx Ingress returns 404 Not Found, default backend
  - Traefik returns 404 page not found, or no available server
  - Ingress returns 502 Bad Gateway
  - Ingress 503 Service Temporarily Unavailable
  - Route domains or paths to multiple Services
  - Does an Ingress need a LoadBalancer?
  - Ingress as a reverse proxy
  - Cannot access my application through the Ingress
  - Ingress has no IP
  - One LoadBalancer for multiple Services
  - Ingress for TCP or other protocols than HTTP
text: |
  A **LoadBalancer** Service gives one application an external address. An **Ingress** routes HTTP by host and path, so many Services share one address.

  An Ingress is only rules. You must install an **ingress controller** such as Traefik, which carries them out, often behind one LoadBalancer. Many guides still install ingress-nginx, but it was retired in March 2026.

  **Gateway API** is the successor of Ingress, and needs a controller too. Traefik can serve both, so you can move one route at a time. Prefer Gateway API for new HTTP routes: Ingress stays supported, but gains no features. Use a plain LoadBalancer for other protocols.

  If an Ingress fails, these are the usual causes:

  - **No address:** no controller serves its `ingressClassName`, or the controller's own [address is pending](answers/external-ip-pending).
  - **404:** no rule matches the host and path, or your application lacks that path. Traefik also skips a rule whose Service or port is missing.
  - **503:** the Service has no ready pods. With ingress-nginx, it may also be missing.
  - **502:** the pod refuses the connection. Check [targetPort](answers/port-vs-targetport).
docs:
  title: Ingress
  url: https://kubernetes.io/docs/concepts/services-networking/ingress/
lesson: gateway
example:
  start: |
    kubectl apply -f https://kubelab.example/traefik/cloud.yaml
    for app in shop blog; do
      kubectl create deployment $app --image=gcr.io/google-samples/hello-app:1.0
      kubectl expose deployment $app --port=80 --target-port=8080
    done
    kubectl rollout status deployment traefik -n traefik
    sleep 5
    kubectl create ingress shop --class=traefik --rule='shop.example/*=shop:80'
  situation: The ingress controller Traefik runs behind one load balancer. No rule matches the host `blog.example` yet.
  look: "curl -sS -H 'Host: blog.example' 198.51.100.1"
  before: "404"
  change:
    say: "Add a rule for that host:"
    run: kubectl create ingress blog --class=traefik --rule='blog.example/*=blog:80'
  goal:
    title: The controller serves the new Ingress
    object: ingress/blog
    has: { status: { loadBalancer: { ingress: [{ ip: 198.51.100.1 }] } } }
  after: "Hostname: blog"
  explanation: Two applications now share one address. The controller chooses by the host of each request.
claims:
  - that: a Service without pods gives 503
    run: "kubectl scale deployment blog --replicas=0; sleep 5; curl -sSi -H 'Host: blog.example' 198.51.100.1"
    prints: "503"
  - that: Traefik skips a rule whose Service is missing
    run: "kubectl delete service blog; sleep 5; curl -sS -H 'Host: blog.example' 198.51.100.1"
    prints: "404"
  - that: an unserved class gives no address
    run: kubectl create ingress c --class=other --rule='c.example/*=shop:80'; sleep 65; kubectl get ingress c
    prints: c.example +80
