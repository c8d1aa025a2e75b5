kind: drill
title: The search finds no node
chapter: Workloads and scheduling
exams: [CKA, CKAD]
summary: A pod that needs a fast disk stays Pending.
lesson: scheduling
docs:
  title: Assigning Pods to Nodes
  url: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
minutes: 5
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl apply -f setup/
  kubectl label node node-3 disk=ssd
  kubectl label node node-1 node-2 disk=hdd
tasks:
  - title: The search finds no node
    text: |
      The Deployment `search` must run only on nodes with an SSD. `node-3` has one, and the others do not. Its 2 pods are `Pending`.

      Get them running, and let them use any node with an SSD that joins later. The labels of the nodes belong to another team, and must not change.
    goals:
      - title: search has 2 ready pods
        points: 3
        object: deployment/search
        has: { spec: { replicas: 2 }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: It asks for nodes with an SSD
        points: 2
        wanted: a nodeSelector or a required node affinity that allows exactly the nodes with disk=ssd
        any:
          - object: deployment/search
            has: { spec: { template: { spec: { nodeName: null, nodeSelector: { disk: ssd, kubernetes.io/hostname: null } } } } }
          - object: deployment/search
            has: { spec: { template: { spec: { nodeName: null, nodeSelector: { kubernetes.io/hostname: null } } } } }
            where: >-
              object.spec.template.spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms.all(t,
              t.matchExpressions.exists(e, e.key in ['disk', 'disktype'] && e.operator == 'In' && 'ssd' in e.values && !('hdd' in e.values)))
      - title: The labels of the nodes are unchanged
        points: 0
        object: nodes
        where: >-
          object.metadata.labels.all(key, key == 'disk' || key.contains('/')) &&
          object.metadata.labels.disk == (object.metadata.name == 'node-3' ? 'ssd' : 'hdd')
        count: 3
        wanted: disk=ssd on node-3, disk=hdd on the other nodes, and no new label
    hints:
      - when: { object: nodes, labels: disktype }
        say: That works, but the labels of the nodes must not change. Click **Undo**, and change the Deployment.
        mistake: kubectl label node node-3 disktype=ssd
      - when: { object: deployment/search, where: size(object.spec.template.spec.nodeSelector) > 1 }
        say: The selector now has both keys, and a node must match all. Remove the old key.
        mistake: |
          kubectl patch deployment search -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
      - when: { object: deployment/search, where: has(object.spec.template.spec.nodeName) }
        say: "`nodeName` ties the pods to one machine. Ask for the label, so that any node with an SSD will do."
        mistake: |
          kubectl patch deployment search --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"},{"op":"add","path":"/spec/template/spec/nodeName","value":"node-3"}]'
      - when:
          object: deployment/search
          has: { spec: { template: { spec: { nodeSelector: null, affinity: null } } } }
        say: Without a selector, the pods also land on slow disks. Select the label that the nodes really have.
        mistake: |
          kubectl patch deployment search --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Compare their selector with the labels of the nodes.
        mistake: kubectl delete pods -l app=search --wait=false
      - say: Compare the `nodeSelector` with `kubectl get nodes --show-labels`.
      - say: The key differs. `kubectl edit deployment search` lets you change it.
    solution: |
      # No node matches the selector, which is disktype=ssd.
      kubectl describe pods -l app=search --show-events
      # On the nodes, the label is named disk.
      kubectl get nodes --show-labels
      kubectl edit deployment search <<'DIFF'
       nodeSelector:
      -  disktype: ssd
      +  disk: ssd
      DIFF
    explanation: The selector now names a label that `node-3` has.
    trace: { object: pods, labels: app=search }
review:
  - The pods asked for `disktype=ssd`, and the node has `disk=ssd`.
  - No node matched the selector.
  - The scheduler left the pods Pending.
