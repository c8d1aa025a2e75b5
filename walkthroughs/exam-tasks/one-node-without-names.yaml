title: Repair name lookups on one node
items: [cka/repair-network, cka/coredns]
lesson: kubelet
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  node: [node-1, node-2]
  wrong: 11..53
start: |
  kubectl create namespace <namespace>
  ssh <node> 'sed -i s/10.96.0.10/10.96.0.<wrong>/ /var/lib/kubelet/config.yaml; systemctl restart kubelet'
  sleep 15
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: DaemonSet
  metadata: { name: <app> }
  spec:
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec: { terminationGracePeriodSeconds: 1, containers: [{ name: main, image: busybox:1.36, command: [sleep, "86400"] }] }
  END
text: |
  One pod of the DaemonSet `<app>` in the namespace `<namespace>` cannot resolve any name.

  1. Write the name of its node to `/opt/answers/node.txt`.
  2. Repair the cause, so that names resolve in all of these pods and in every future pod.

  `ssh NODE` opens a shell on a node.
goals:
  - title: The file names the node
    points: 1
    file: /opt/answers/node.txt
    is: <node>
    ignore: ^node/
  - title: The kubelet gives pods the right name server
    points: 2
    run: kubectl get --raw /api/v1/nodes/<node>/proxy/configz | jq -r '.kubeletconfig.clusterDNS[]'
    is: 10.96.0.10
    about: the clusterDNS with which the kubelet of <node> runs
  - title: Names resolve in the pod on that node
    points: 2
    run: |
      kubectl -n <namespace> exec $(kubectl -n <namespace> get pods -o name --field-selector spec.nodeName=<node>) -- nslookup kubernetes.default.svc.cluster.local
    about: a DNS lookup in the pod on <node>
    wanted: an answer
    failed: The pod on <node> still cannot resolve names. It gets the new name server only when it is created again.
solution: |
  # One pod has a name server that is not the address of the Service kube-dns.
  kubectl -n kube-system get service kube-dns
  kubectl -n <namespace> get pods -o wide
  for pod in $(kubectl -n <namespace> get pods -o name); do kubectl -n <namespace> exec $pod -- grep nameserver /etc/resolv.conf; done
  echo <node> > /opt/answers/node.txt
  ssh <node> sudo vi /var/lib/kubelet/config.yaml <<'DIFF'
   clusterDNS:
  -- 10.96.0.<wrong>
  +- 10.96.0.10
  DIFF
  ssh <node> sudo systemctl restart kubelet
  kubectl -n <namespace> rollout restart daemonset/<app>
explanation: |
  The kubelet writes its `clusterDNS` into the `/etc/resolv.conf` of each new pod. Pods that run already keep the old file.
