title: One way in
chapter: Ship your own application
summary: Route cafe.example through a Gateway, and let only the API reach the store.
problem: Your flyers say cafe.example, but the café has only a bare address. And the neighbour is back, guessing passwords.
docs:
  title: Gateway API
  url: https://kubernetes.io/docs/concepts/services-networking/gateway/
minutes: 25
project: cafe
continues: 74-cafe-orders
picture: application
cluster: { kubernetes: latest }
start: sh setup/start.sh
rehearsal:
  entrance: http://cafe.example
tasks:
  - title: Try the doors
    text: |
      A visitor who wants `bakery.example` ends up at the address of your load balancer. Meanwhile, the neighbour tries a few passwords on your store.
    question:
      ask: Which of them does the network turn away?
      choices:
        - text: The visitor, because the host name is wrong
          why: A Service passes connections on, and never reads a host name.
        - text: The neighbour, because the store has a password
          why: Redis rejects each guess, but the neighbour can connect and keep guessing.
        - text: Neither
          right: true
          why: Services know only addresses and ports, and all pods may connect to each other.
      outcome: |
        pods() { kubectl get pods -o 'custom-columns=N:.metadata.name,I:.spec.containers[*].image' | awk -v image="$1" '$2 ~ image { print $1 }'; }
        cafe=$(kubectl get service cafe -o jsonpath='{.status.loadBalancer.ingress[0].ip}')
        cafe=${cafe:-10.0.1.1:$(kubectl get service cafe -o jsonpath='{.spec.ports[0].nodePort}')}
        echo 'The visitor orders bread at bakery.example:'
        curl -sS -m 5 -H 'Host: bakery.example' -d drink=Bread "http://$cafe/order"
        store=$(kubectl get pod "$(pods redis)" -o jsonpath='{.status.podIP}')
        echo 'The neighbour guesses:'
        kubectl run neighbour --image=redis:8 --restart=Never --rm -i -q -- sh -c "for guess in 1234 latte; do redis-cli -h $store auth \$guess; done"
    explanation: A **Gateway** reads each request, and an **HTTPRoute** tells it which host belongs to which Service. Inside the cluster, a **NetworkPolicy** says who may connect to a pod.

  - title: Open one door, and close the others
    open: k8s/route.yaml
    text: |
      From now on, the cluster has the Gateway API (`gateway.networking.k8s.io/v1`), with the GatewayClass `kubelab`. Each Gateway gets a proxy pod in its own namespace, so a policy for all pods there also covers the proxy.

      - Customers order at `http://cafe.example`, through your own Gateway on port 80. A route names that host, and covers all its paths.
      - The Service `cafe` stays, but is no longer open to the outside.
      - Only the API's pods can connect to the store. The page cannot, nor can any other pod, in any namespace.

      After you apply the files, click **Open My App**. It now goes through your route.
    goals:
      - title: The page answers at cafe.example
        rehearse:
          - { visit: /, through: [web] }
          - script: kubectl get services -A -o name | grep -qx service/cafe
            failed: There is no Service named cafe. Keep it, and let your route send to it.
      - title: The Gateway is the only way to the page from outside
        rehearse: [{ internal: [web], exceptRoutes: true }]
      - title: Only the API can connect to the store
        rehearse: [{ guarded: [store], except: [api] }]
    hints:
      - say: You need three objects. The Gateway has a listener. The HTTPRoute joins it with `parentRefs`, and names the Service in `backendRefs`. The NetworkPolicy selects the store's pod, and admits those of the API.
      - { say: "The lesson *Gateway API* has a Gateway and a route.", lesson: gateway }
      - { say: "The lesson *Network policy* shows how to admit one client.", lesson: network-policy }
      - say: |
          kubectl prints no drafts of these kinds, but it lists their fields:

          ```sh
          kubectl explain gateway.spec.listeners
          kubectl explain httproute.spec
          kubectl explain networkpolicy.spec.ingress
          ```
    explanation: The password and the policy protect the store independently. The API itself still answers every pod, so a real café would give it a policy, too.
review:
  - A Gateway is an entrance, and routes share it by host and path.
  - Once an ingress policy selects a pod, other pods need a rule that admits them, if the network plugin enforces policies.
