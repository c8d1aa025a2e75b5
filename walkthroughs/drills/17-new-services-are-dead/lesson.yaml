kind: drill
title: New Services do not work
chapter: Services and networking
exams: [CKA]
summary: Old Services answer, and new ones time out.
lesson: pod-network
docs:
  title: Debug Services
  url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
minutes: 8
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl rollout status daemonset kube-proxy -n kube-system
  kubectl rollout status deployment coredns -n kube-system
  sleep 3
  kubectl patch daemonset kube-proxy -n kube-system -p '{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/os":"windows"}}}}}'
  sleep 10
  kubectl apply -f setup/
tasks:
  - title: New Services do not work
    text: |
      Old Services work, but every Service that was created today times out. Its pods answer at their own addresses.

      ```sh
      kubectl exec client -- \
        wget -qO- -T 3 http://web
      ```

      Repair it on every node, and leave the Node objects as they are.
    goals:
      - title: client reaches the Service web
        points: 2
        reach: service/web
        from: { object: pod/client }
        port: 80
      - title: New Services work on every node
        points: 3
        object: daemonset/kube-proxy
        namespace: kube-system
        has: { status: { numberReady: 3 } }
      - title: The nodes are unchanged
        points: 0
        object: nodes
        labels: kubernetes.io/os=linux
        count: 3
    hints:
      - when: { object: nodes, labels: kubernetes.io/os=windows }
        say: That label describes the machine, and the kubelet owns it. Click **Undo**, and correct the selector that asks for it.
        mistake: kubectl label node node-1 kubernetes.io/os=windows --overwrite
      - when:
          object: daemonset/kube-proxy
          namespace: kube-system
          where: has(object.spec.template.metadata.annotations)
        say: That is the right component, but it has no pods to restart. Why does it want 0?
        mistake: kubectl rollout restart daemonset kube-proxy -n kube-system
      - when:
          object: deployment/coredns
          namespace: kube-system
          where: has(object.spec.template.metadata.annotations)
        say: "The name resolves: wget prints the address. The connection to that address fails."
        mistake: kubectl rollout restart deployment coredns -n kube-system
      - when: { not: { object: service/web } }
        say: The Service is gone. Click **Undo**, or create it again with `kubectl expose deployment web --port=80`.
        mistake: kubectl delete service web
      - when: { requested: delete, resource: pods }
        say: The pods answer at their own addresses. Which component makes the address of a Service work?
        mistake: kubectl delete pods -l app=web --wait=false
      - say: kube-proxy writes the rules for Services on each node. Old rules stay when it is gone.
      - say: Run `kubectl get daemonsets -n kube-system`, and read the last columns.
    solution: |
      # The Service has endpoints, so the fault lies between its address and the pods.
      kubectl describe service web
      # That is the job of kube-proxy. It has 0 pods, because it selects Windows nodes.
      kubectl get daemonsets -n kube-system
      kubectl edit daemonset kube-proxy -n kube-system <<'DIFF'
       nodeSelector:
      -  kubernetes.io/os: windows
      +  kubernetes.io/os: linux
      DIFF
    explanation: kube-proxy runs on each node again, and has written the rules for all Services.
    trace: { object: daemonset/kube-proxy, namespace: kube-system }
review:
  - The DaemonSet `kube-proxy` selected nodes with Windows, so its pods were deleted.
  - The old rules stayed in the kernels, but no new ones were written.
  - Packets to a new Service matched no rule, and were lost.
