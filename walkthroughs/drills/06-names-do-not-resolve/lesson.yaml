kind: drill
title: No pod finds any Service
chapter: Troubleshooting
exams: [CKA]
summary: Every call by name fails.
lesson: dns
docs:
  title: Debugging DNS Resolution
  url: https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/
minutes: 6
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl apply -f setup/
  kubectl scale deployment coredns -n kube-system --replicas=0
tasks:
  - title: No pod finds any Service
    text: |
      Since a colleague tried to save resources, no application finds its database. The pod `client` shows it:

      ```sh
      kubectl exec client -- \
        wget -qO- -T 3 http://web
      ```

      Repair it for the whole cluster, so that it also survives the failure of one pod.
    goals:
      - title: Pods can look up names
        points: 3
        reach: service/kube-dns
        namespace: kube-system
        port: 53
        from: { object: pod/client }
      - title: Names still resolve if one pod fails
        points: 2
        object: deployment/coredns
        namespace: kube-system
        where: object.status.readyReplicas >= 2
        wanted: at least 2 ready pods of CoreDNS
    hints:
      - when: { object: deployment/coredns, namespace: kube-system, has: { spec: { replicas: 1 } } }
        say: Names resolve again, but one pod is a single point of failure. Run two.
        mistake: kubectl scale deployment coredns -n kube-system --replicas=1
      - when:
          object: deployment/coredns
          namespace: kube-system
          where: has(object.spec.template.metadata.annotations)
        say: That is the right Deployment, but it has no pods to restart. Look at its `replicas`.
        mistake: kubectl rollout restart deployment coredns -n kube-system
      - when: { not: { object: service/web } }
        say: "The Service was fine: it answers at its address. Click **Undo**, and test the name with `nslookup`."
        mistake: kubectl delete service web
      - when:
          object: daemonset/kube-proxy
          namespace: kube-system
          where: has(object.spec.template.metadata.annotations)
        say: kube-proxy works, because the Service answers at its address. Only names fail.
        mistake: kubectl rollout restart daemonset kube-proxy -n kube-system
      - when: { requested: delete, resource: pods }
        say: The pods of `web` are healthy. The error says "bad address", which is about the name.
        mistake: kubectl delete pods -l app=web --wait=false
      - say: The DNS server of the cluster runs in the namespace `kube-system`.
      - say: Run `kubectl get deployments -n kube-system`.
    solution: |
      # The DNS server does not answer.
      kubectl exec client -- nslookup web || true
      # CoreDNS is scaled to 0.
      kubectl get deployments -n kube-system
      # With two pods, one may fail.
      kubectl scale deployment coredns -n kube-system --replicas=2
    explanation: CoreDNS runs again, and the Service `kube-dns` has endpoints.
    trace: { object: deployment/coredns, namespace: kube-system }
review:
  - CoreDNS was scaled to 0.
  - The Service `kube-dns` had no endpoints, so every query was refused.
  - Programs could not turn the names of Services into addresses.
