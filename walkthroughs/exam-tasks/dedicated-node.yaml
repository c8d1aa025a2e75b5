title: Reserve a node for one team
items: [cka/scheduling]
lesson: affinity
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  node: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --replicas=4
text: |
  1. Give the node `<node>` the label `team=<colour>`, and a taint with the same key and value. The taint keeps new pods away, and
     evicts none.
  2. Change the Deployment `<app>` in the namespace `<namespace>` so that its pods run only on nodes with this label. Do not name
     the node in it.
goals:
  - title: The node has the label and the taint
    points: 2
    object: node/<node>
    has: { metadata: { labels: { team: <colour> } }, spec: { taints: [{ key: team, value: <colour>, effect: NoSchedule }] } }
    where: "!object.spec.taints.exists(taint, taint.effect == 'NoExecute')"
    wanted: no taint with the effect NoExecute
  - title: All pods have chosen that node by its label
    points: 3
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: >-
          object.spec.template.spec.tolerations.exists(t, t.?key.orValue('team') == 'team' && t.?effect.orValue('NoSchedule') ==
          'NoSchedule' && (t.?operator.orValue('') == 'Exists' || t.value == '<colour>'))
        wanted: a toleration for team=<colour>:NoSchedule
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 4, updatedReplicas: 4, readyReplicas: 4 } } }
      - { object: pods, namespace: <namespace>, has: { spec: { nodeName: <node> } }, labels: app=<app>, count: 4 }
      - run: |
          kubectl -n <namespace> get deployment <app> -o jsonpath="{.spec.template.spec['nodeSelector','nodeName']}{..nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution}" |
            tr -s '[]{}",' ' '
        about: the nodeSelector, nodeName and required node affinity of the Deployment
        contains: [team, <colour>]
        lacks: <node>
solution: |
  kubectl label node <node> team=<colour>
  kubectl taint node <node> team=<colour>:NoSchedule
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   dnsPolicy: ClusterFirst
  +nodeSelector:
  +  team: <colour>
  +tolerations:
  +- key: team
  +  value: <colour>
  +  effect: NoSchedule
  DIFF
explanation: |
  A toleration only allows a node. A selector or an affinity makes the pods go there.
