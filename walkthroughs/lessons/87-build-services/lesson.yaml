title: Add a Service and DNS
chapter: Build a cluster
continues: 86-build-pod-network
summary: Give the shop an address that stays, read the rules behind it, and call it by name.
problem: Your customer reached the shop at the address of one pod. But pods get replaced all the time, and each new one has a new address. Imagine a shop that changes its phone number every night.
use: Put a Service in front of any pods that others need to call, and call it by its name.
misuse: Despite its name, kube-proxy doesn't carry your requests. It only writes the rules, and the kernel of each node does the forwarding.
docs: { title: Virtual IPs and Service Proxies, url: https://kubernetes.io/docs/reference/networking/virtual-ips/ }
minutes: 7
picture: cluster
tasks:
  - title: Lose the shop's number
    text: |
      Note the address of a pod, and replace the pods, as any update would. Then let the customer call the old address:

      ```sh
      ip=$(kubectl get pods -l app=shop -o jsonpath='{.items[0].status.podIP}')
      kubectl delete pods -l app=shop
      kubectl exec customer -- wget -qO- -T 3 $ip
      ```
    goals:
      - title: You have replaced a pod
        requested: delete
        resource: pods
      - title: The customer's call has failed
        printed: "wget: .*(?:timed out|No route to host|unreachable)"
        wanted: the error of wget
    hints:
      - when: { object: deployment/shop, count: 0 }
        say: That removed the whole shop. Bring it back with `kubectl apply -f shop.yaml`, and delete only its pods.
        mistake: kubectl delete deployment shop
      - say: Click **Run**. The last line is meant to fail.
    solution: |
      ip=$(kubectl get pods -l app=shop -o jsonpath='{.items[0].status.podIP}')
      kubectl delete pods -l app=shop
      kubectl exec customer -- wget -qO- -T 3 $ip || true
    explanation: The shop is fine, with three new pods. But your customer is calling a number that no longer exists. The shop needs a hotline of its own.

  - title: Get an address that stays
    analogy: Service
    text: |
      Create a **Service** for the shop. It gets one stable address, and it keeps track of the pods by their label:

      ```sh
      kubectl expose deployment shop --port=80
      kubectl get service shop
      ```

      Have the customer call that `CLUSTER-IP`:

      ```sh
      ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')
      kubectl exec customer -- wget -qO- -T 3 $ip
      ```
    goals:
      - title: The Service shop leads to the pods
        reach: service/shop
        port: 80
        from: { object: node/node-1 }
      - title: The customer has the front page
        printed: Welcome to nginx
        wanted: the front page of the shop
    hints:
      - when: { object: service/shop, where: "object.spec.ports[0].port != 80" }
        say: nginx listens on port 80. Remove this Service with `kubectl delete service shop`, and create it again with `--port=80`.
        mistake: kubectl expose deployment shop --port=8080
      - when: { printed: "couldn't find port" }
        say: A Service needs to know its port. Add `--port=80`.
        mistake: kubectl expose deployment shop
      - say: Run both blocks. If the call fails, the new pods were still starting, so try it once more.
    solution: |
      kubectl expose deployment shop --port=80
      sleep 2
      ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')
      kubectl exec customer -- wget -qO- -T 3 $ip
    explanation: This address stays for as long as the Service exists. A controller keeps a list of the shop's ready pods, and kube-proxy on each node is watching that list.
    trace: { object: service/shop }

  - title: Read the rules
    analogy: kube-proxy
    text: |
      kube-proxy writes its rules with **iptables**, the firewall that's built into Linux. Here are the ones that choose a pod for the shop:

      ```sh
      ssh node-1 iptables-save | grep 'shop ->'
      ```

      They aren't pretty. Just look for a pod's address on each line, and for the word `probability`.
    question:
      given: The Service `shop` has one address, and three pods behind it.
      ask: What picks the pod for a new connection?
      choices:
        - text: The API server
          why: Your customers' traffic never goes through the API server.
        - text: The scheduler
          why: The scheduler picks a node for a pod, once. It has nothing to do with traffic.
        - text: The kernel of the caller's node
          right: true
          why: It follows the rules that kube-proxy wrote beforehand, and picks a pod at random.
    goals:
      - title: You have found the rules for the shop
        printed: "default/shop.*probability"
        wanted: the rules that choose a pod
    hints:
      - when: { printed: "sees only your computer" }
        say: The rules are on the nodes, not on your computer. Put `ssh node-1` in front of the command.
        mistake: iptables-save
      - say: Click **Run**.
    solution: ssh node-1 iptables-save | grep 'shop ->'
    explanation: |
      It's a roll of the dice. The first pod gets a third of the connections, the second gets half of the rest, and the last gets what's left. That makes a third each.

      iptables is kube-proxy's default **mode**. The modes **IPVS** and **nftables** do the same job with other features of Linux, and cope better with thousands of Services. You can try one at the end of this lesson.

  - title: Call the shop by its name
    analogy: coredns
    text: |
      Nobody wants to remember an address. Try the name. It'll take a few seconds to fail:

      ```sh
      kubectl exec customer -- wget -qO- shop
      ```

      `bad address` means that the customer couldn't look up the name. The cluster has no phone book yet. That's **DNS**, and the program for it is **CoreDNS**:

      ```sh
      ssh control-plane kubeadm init phase addon coredns --config cluster.yaml
      kubectl rollout status deployment coredns -n kube-system
      ```

      Now run the first command again.
    goals:
      - title: CoreDNS is running
        object: deployment/coredns
        namespace: kube-system
        where: object.status.readyReplicas >= 1
        wanted: a ready pod
      - title: The customer has reached the shop by its name
        printed: Welcome to nginx
        wanted: the front page of the shop
    hints:
      - when: { all: [{ printed: "bad address" }, { object: deployment/coredns, namespace: kube-system, count: 0 }] }
        say: That's the failure we expected. Now add CoreDNS with the second block.
        mistake: kubectl exec customer -- wget -qO- shop
      - when: { printed: "Could not resolve host" }
        say: Only pods use the cluster's phone book, and your computer doesn't. Let the customer make the call, with `kubectl exec`.
        mistake: curl shop
      - say: Once CoreDNS is ready, run `kubectl exec customer -- wget -qO- shop` again.
    solution: |
      ssh control-plane kubeadm init phase addon coredns --config cluster.yaml
      kubectl rollout status deployment coredns -n kube-system
      sleep 2
      kubectl exec customer -- wget -qO- shop
    explanation: CoreDNS watches the Services, and answers `shop` with the address of yours. From there, kube-proxy's rules take over. Like Flannel, CoreDNS needs those rules itself to reach the API server, which is why it came last. No part is missing now. **You've built a whole Kubernetes cluster.**

  - title: Try the mode IPVS
    optional: true
    text: |
      **IPVS** is a load balancer inside the Linux kernel. The file `ipvs.yaml` has settings for kube-proxy with the line `mode: ipvs`. Hand them over, and restart it:

      ```sh
      kubectl patch configmap kube-proxy -n kube-system --patch-file ipvs.yaml
      kubectl rollout restart daemonset kube-proxy -n kube-system
      kubectl rollout status daemonset kube-proxy -n kube-system
      ```

      Then look at the same Service in its new form:

      ```sh
      ssh node-1 ipvsadm -Ln
      ```
    goals:
      - title: You have seen the shop's pods in the table of IPVS
        printed: '-> 10\.244\.\d+\.\d+:80 '
        wanted: a pod of the shop in the output of ipvsadm
    hints:
      - say: kube-proxy reads its settings only when it starts, so wait for the restart before you look.
    solution: |
      kubectl patch configmap kube-proxy -n kube-system --patch-file ipvs.yaml
      kubectl rollout restart daemonset kube-proxy -n kube-system
      kubectl rollout status daemonset kube-proxy -n kube-system
      sleep 2
      ssh node-1 ipvsadm -Ln
    explanation: |
      Each Service has a line, with its pods below it. `rr` stands for round robin, so the pods take turns instead of rolling dice. Your customer won't notice a difference. You'll meet IPVS in many existing clusters, but it's been deprecated since Kubernetes 1.35 in favour of nftables.

      If you keep IPVS on real machines, also set `strictARP: true` under `ipvs` in kube-proxy's settings. MetalLB needs it, and you'll install that in the lesson *Add a load balancer*.
review:
  - Pods come and go, and so do their addresses. A Service's address stays.
  - kube-proxy writes rules on each node, with iptables, IPVS or nftables. The kernel picks the pod.
  - CoreDNS turns the name of a Service into its address.
