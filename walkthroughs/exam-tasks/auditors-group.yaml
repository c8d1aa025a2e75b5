title: Let a group read across the cluster, and a user read one Secret
items: [cka/rbac]
lesson: rbac
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  person: person
  colour: colour
  token: token
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create secret generic <app>-key --from-literal=key=<token>
  kubectl -n <namespace> create secret generic <other>-key --from-literal=key=<word>
text: |
  1. Members of the group `<colour>-auditors` must be able to `get` and `list` nodes and PersistentVolumes.
  2. The user `<person>` must be able to `get` the Secret `<app>-key` in the namespace `<namespace>`, and no other Secret.

  Grant nothing else.
goals:
  - title: The group reads nodes and PersistentVolumes, and nothing else
    points: 2
    all:
      - { can: get, resource: nodes, as: a member of <colour>-auditors, groups: [<colour>-auditors] }
      - { can: list, resource: nodes, as: a member of <colour>-auditors, groups: [<colour>-auditors] }
      - { can: get, resource: persistentvolumes, as: a member of <colour>-auditors, groups: [<colour>-auditors] }
      - { can: list, resource: persistentvolumes, as: a member of <colour>-auditors, groups: [<colour>-auditors] }
      - mayOnly: [get, list]
        resources: [nodes, persistentvolumes]
        namespace: "*"
        as: a member of <colour>-auditors
        groups: [<colour>-auditors]
      - not: { can: list, resource: nodes, namespace: "*", as: another-user }
  - title: <person> reads only that Secret
    points: 2
    all:
      - { can: get, resource: secrets, name: <app>-key, namespace: <namespace>, as: <person> }
      - not: { can: get, resource: secrets, name: <other>-key, namespace: <namespace>, as: <person> }
      - { mayOnly: [get], resources: [secrets], namespace: <namespace>, as: <person> }
      - not: { can: get, resource: secrets, namespace: <namespace>, as: another-user, name: <app>-key }
solution: |
  kubectl create clusterrole auditor --verb=get,list --resource=nodes,persistentvolumes
  kubectl create clusterrolebinding auditor --clusterrole=auditor --group=<colour>-auditors
  kubectl -n <namespace> create role one-secret --verb=get --resource=secrets --resource-name=<app>-key
  kubectl -n <namespace> create rolebinding one-secret --role=one-secret --user=<person>
explanation: |
  Nodes and PersistentVolumes have no namespace, so only a ClusterRoleBinding grants them. `--resource-name` limits a rule to one object.
