title: The first coffee
chapter: Ship your own application
summary: Add the API and the store, and connect all three tiers with Services.
problem: The page is up, but it cannot sell anything. It needs an API that takes orders, and a store that keeps them. And each of them must find the next.
docs:
  title: Service
  url: https://kubernetes.io/docs/concepts/services-networking/service/
minutes: 30
project: cafe
continues: 71-cafe-deployment
picture: application
cluster: { kubernetes: latest }
start: sh setup/start.sh
rehearsal:
  entrance: service/cafe
  customer: { visit: /order, form: drink=Espresso }
tasks:
  - title: A regular returns
    text: |
      A regular has noted the IP address of one of the page's pods. It has worked all morning. In a moment that pod is replaced, as it would be in any release.
    question:
      ask: The new pod is healthy. Does the regular reach it?
      choices:
        - text: Yes, the new pod takes over the address
          why: Each new pod gets an address of its own.
        - text: No, the address belongs to no pod
          right: true
          why: The Deployment replaces pods, but telling their callers is not its job.
      outcome: |
        pods() { kubectl get pods -o 'custom-columns=N:.metadata.name,I:.spec.containers[*].image' | awk -v image="$1" '$2 ~ image { print $1 }'; }
        pod=$(pods cafe-web | head -1)
        address=$(kubectl get pod "$pod" -o jsonpath='{.status.podIP}')
        kubectl run regular --image=curlimages/curl --command -- sleep 3600 >/dev/null
        kubectl wait --for=condition=Ready pod/regular >/dev/null
        call() { printf 'The regular calls %s: ' "$address"; kubectl exec regular -- curl -s -m 2 "$address:8080/healthz" 2>/dev/null || echo 'no answer'; }
        call
        kubectl delete pod "$pod"
        sleep 12
        call
        kubectl delete pod regular --now >/dev/null
    explanation: Every pod is healthy, and the regular gets no coffee. Callers need one name that outlives the pods. That is a **Service**.

  - title: Connect the café
    open: k8s/api.yaml
    text: |
      An order goes from the page to the API, and from there to the store. Each of these three **tiers** has its own pods, and the registry has all images.

      - **The store** is exactly one pod of `redis:8`, which listens on port 6379.
      - **The API** is at least two pods of `registry.lab.example/public/cafe-api:1`, on port 8000. Its variable `STORE_ADDRESS` names the store, as `HOST:PORT`.
      - **The page** listens on port 8080. Its variable `API_URL` names the API, as `http://HOST:PORT`.
      - Customers outside the cluster order through a Service named `cafe`, with port 80. This cluster has load balancers.
      - The API and the store cannot be reached from outside.
      - Deleted pods of the API and the store are replaced, and ordering then works again.

      Run `kubectl apply -f k8s`, click **Open My App**, and order your first coffee.
    goals:
      - title: One pod runs the store, and at least two run the API
        rehearse: [{ runs: [store], atMost: 1 }, { runs: [api], atLeast: 2 }]
      - title: A customer outside the cluster can order a coffee
        rehearse: [{ visit: /order, form: drink=Latte&name=Ada, through: [web, api, store], shows: [Latte for Ada] }]
      - title: The API and the store are not open to the outside
        rehearse: [{ internal: [api, store] }]
      - title: Ordering works again after pods of the API and the store are deleted
        rehearse: [{ replace: [api, store] }, { visit: /order, form: drink=Latte }]
    hints:
      - say: Each tier needs a Deployment and a Service, with labels that differ from those of the other tiers. A Service's name is its host name. Only `cafe` needs the type `LoadBalancer`. Variables go into a container's `env`, each with a `name` and a `value`.
      - { say: "The lesson *Services* explains selectors, `port` and `targetPort`.", lesson: services }
      - say: |
          These print drafts for the API. In your file, put a line `---` between two objects.

          ```sh
          kubectl create deployment api --image=registry.lab.example/public/cafe-api:1 --replicas=2 --dry-run=client -o yaml
          kubectl create service clusterip api --tcp=8000:8000 --dry-run=client -o yaml
          ```
    explanation: No tier knows a pod of another one. Reload the page a few times, and watch the name of the pod below the title.
review:
  - A Service gives changing pods one name and one address.
  - Callers use its `port`, and the program listens on its `targetPort`.
  - Open only the tier that customers need.
