title: Add a load balancer
chapter: Build a cluster
continues: 87-build-services
summary: Let real customers in, and see what a cloud would have done for you.
problem: Your shop is running, but its only customer is a pod. The Service's address works only inside the cluster, and people with money to spend are outside. The shop needs a front door.
use: In a cloud, a Service of type LoadBalancer just works, and shows up on your bill. On your own machines, install something like MetalLB first.
misuse: It's tempting to wait for `<pending>` to go away. Without a controller that hands out addresses, it never will.
docs: { title: Service, url: https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer }
minutes: 6
picture: cluster
tasks:
  - title: Ask for a front door
    text: |
      Change the type of your Service, and look at the column `EXTERNAL-IP`:

      ```sh
      kubectl patch service shop -p '{"spec": {"type": "LoadBalancer"}}'
      kubectl get service shop
      ```
    question:
      given: A Service of the type **LoadBalancer** asks for an address that works from outside. Your cluster runs on your own machines, with only the parts that you've installed.
      ask: What happens when you ask for one?
      choices:
        - text: The Service gets the address of a node
          why: Kubernetes itself never picks an outside address. It doesn't know which ones your network can spare.
        - text: The wish is stored, and nothing acts on it
          right: true
          why: It's just like your Deployment before there was a controller manager.
        - text: The API server rejects it
          why: The request is valid, so it passes all four gates.
    goals:
      - title: The Service shop asks for a load balancer
        object: service/shop
        has: { spec: { type: LoadBalancer } }
      - title: You have looked at its external address
        printed: "<pending>"
        wanted: the external address of the Service
    hints:
      - when: { printed: "Unsupported value" }
        say: The gate "validate" caught that one. The type is spelt `LoadBalancer`, with a capital L and B.
        mistake: |
          kubectl patch service shop -p '{"spec": {"type": "loadbalancer"}}'
      - when: { printed: "already exists" }
        say: The Service exists already, so change it with `kubectl patch` instead of creating another.
        mistake: kubectl expose deployment shop --port=80 --type=LoadBalancer
      - say: Click **Run**.
    solution: |
      kubectl patch service shop -p '{"spec": {"type": "LoadBalancer"}}'
      kubectl get service shop
    explanation: "`<pending>`, and by now you can guess why: a controller is missing. In a cloud, the **cloud controller manager** would see this Service, rent a load balancer from the provider, and write its address here. Your machines have no provider to call."
    trace: { object: service/shop }

  - title: Install MetalLB
    analogy: metallb-controller
    text: |
      **MetalLB** does that job on your own machines, which people call "bare metal". It has a controller that hands out addresses, and a **speaker** on each node that announces them to your network. The control plane gets a speaker too, but that one stays quiet, because kubeadm labels the node to keep customers away from it.

      Your kube-proxy uses iptables, so there's nothing to prepare. In the mode IPVS, you would first set `strictARP: true` in its settings. Without that, every node claims the Service's address, and not just the one that MetalLB has picked.

      ```sh
      kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml
      ```
    goals:
      - title: MetalLB's controller is running
        object: deployment/controller
        namespace: metallb-system
        where: object.status.readyReplicas >= 1
        wanted: a ready pod
      - title: Its speakers are running
        object: pods
        namespace: metallb-system
        labels: component=speaker
        condition: Ready
        count: ">=2"
    hints:
      - when: { all: [{ printed: "no matches for kind" }, { object: namespace/metallb-system, count: 0 }] }
        say: You're one step ahead. The API server only learns those kinds when you install MetalLB, so do that first.
        mistake: kubectl apply -f pool.yaml
      - say: Click **Run**. The pods take about twenty seconds to get ready.
    solution: kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml
    explanation: MetalLB is just a few more pods that watch the API server. That's how you teach Kubernetes anything new. Your Service is still pending, though, because MetalLB can't make up addresses.

  - title: Give it some addresses
    text: |
      Your network has twenty addresses to spare, and the file `pool.yaml` lists them:

      ```yaml
      kind: IPAddressPool
      spec:
        addresses:
          - 10.0.250.1-10.0.250.20
      ```

      Hand them over, and check on your Service:

      ```sh
      kubectl apply -f pool.yaml
      kubectl get service shop
      ```
    goals:
      - title: The shop has an outside address
        object: service/shop
        where: object.status.loadBalancer.ingress[0].ip.startsWith('10.0.250.')
        wanted: an external address from the pool
      - title: It can be reached from outside
        reach: service/shop
    hints:
      - when: { printed: "failed calling webhook" }
        say: The API server asks MetalLB's controller to check each new pool, and the controller wasn't ready. Wait until `kubectl get pods -n metallb-system` shows `1/1` for it, and apply the file again.
        mistake: |
          kubectl delete pods -n metallb-system -l component=controller
          kubectl apply -f pool.yaml
      - when:
          {
            object: ipaddresspools.metallb.io,
            namespace: metallb-system,
            where: "object.spec.addresses.exists(a, !a.startsWith('10.0.250.'))",
          }
        say: Your network doesn't lead to those addresses. Use `10.0.250.1-10.0.250.20`, and apply the file again.
        mistake: sed 's/10.0.250/192.168.1/g' pool.yaml | kubectl apply -f -
      - when:
          all:
            - { object: ipaddresspools.metallb.io, namespace: metallb-system }
            - { object: l2advertisements.metallb.io, namespace: metallb-system, count: 0 }
        say: The shop has an address, but nothing announces it. Apply the whole file, including the L2Advertisement.
        mistake: sed '/^---/,$d' pool.yaml | kubectl apply -f -
      - say: Click **Run**.
    solution: |
      kubectl apply -f pool.yaml
      kubectl get service shop
    explanation: MetalLB took the first free address, `10.0.250.1`, and wrote it into your Service. The front door is open.
    trace: { object: service/shop }

  - title: Welcome a real customer
    analogy: metallb-speaker
    text: |
      This time there's no `ssh` and no `kubectl exec`. Visit the shop from your own computer, and follow the request in the picture:

      ```sh
      curl 10.0.250.1
      ```
    question:
      given: A customer outside the cluster opens the shop's new address, `10.0.250.1`.
      ask: Which route does the request take?
      choices:
        - text: To a node, and by kube-proxy's rules to a pod
          right: true
          why: One node's speaker claims the address, and that node's rules pick a pod.
        - text: To the API server, which passes it on
          why: The API server is the front desk for managing the cluster. Customers never go there.
        - text: To MetalLB's controller, which passes it on
          why: The controller only assigned the address. It never sees a request.
    goals:
      - title: The shop has served a customer from outside
        printed: Welcome to nginx
        wanted: the front page of the shop
    hints:
      - when: { printed: "Could not resolve host" }
        say: The name `shop` only works inside the cluster. From outside, use the address `10.0.250.1`.
        mistake: curl shop
      - say: Click **Run**.
    solution: curl 10.0.250.1
    explanation: |
      You're open for business! The router asked "who has 10.0.250.1?", one node's speaker answered, and kube-proxy's rules did the rest.

      You've now done by hand much of what a cloud sells:

      | | Your own machines | A cloud |
      |---|---|---|
      | Control plane | you build it | ready-made |
      | Load balancer | MetalLB | on request |
      | Disks | you add storage | on request |
      | More nodes | you buy and join them | in minutes |

      To watch a cloud answer the same request, try the lesson *Load balancers*.
review:
  - A Service of type LoadBalancer is only a wish, until a controller gives it an address.
  - In a cloud, that's the cloud controller manager. On your own machines, it can be MetalLB.
  - Customers go through a node to a pod. They never pass through the control plane.
