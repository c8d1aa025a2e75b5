title: Find a user with too many rights, and reduce them
items: [cka/rbac, ckad/access]
lesson: rbac
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  person: person
  colleague: person
  guest: person
  culprit: [{ a: 1, b: 2 }, { a: 2, b: 1 }]
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> create role team-<culprit.a> --verb=get,list,delete --resource=pods,secrets
  kubectl -n <namespace> create role team-<culprit.b> --verb=get,list --resource=pods,secrets
  kubectl -n <namespace> create rolebinding <app> --role=team-<culprit.a> --user=<person> --serviceaccount=<namespace>:janitor
  kubectl -n <namespace> create rolebinding <other> --role=team-<culprit.b> --user=<colleague>
  kubectl -n <namespace> create rolebinding <extra> --clusterrole=view --user=<guest>
  kubectl -n <namespace> create serviceaccount janitor
text: |
  Three users have rights in the namespace `<namespace>`. One of them can delete Secrets there.

  1. Write the name of that user to `/opt/answers/user.txt`.
  2. Change that user's rights to only `get` and `list` of pods and Secrets in `<namespace>`.

  All other users and ServiceAccounts must keep their rights.
goals:
  - title: The file names the user
    points: 1
    file: /opt/answers/user.txt
    is: <person>
  - title: The user only reads pods and Secrets
    points: 3
    all:
      - { can: get, resource: secrets, namespace: <namespace>, as: <person> }
      - { can: list, resource: secrets, namespace: <namespace>, as: <person> }
      - { can: list, resource: pods, namespace: <namespace>, as: <person> }
      - { can: get, resource: pods, namespace: <namespace>, as: <person> }
      - { mayOnly: [get, list], resources: [pods, secrets], namespace: <namespace>, as: <person> }
  - title: The others have kept their rights
    points: 0
    all:
      - { can: delete, resource: secrets, namespace: <namespace>, as: system:serviceaccount:<namespace>:janitor }
      - { can: list, resource: secrets, namespace: <namespace>, as: <colleague> }
      - { can: list, resource: services, namespace: <namespace>, as: <guest> }
      - { can: delete, resource: pods, namespace: <namespace>, as: system:serviceaccount:<namespace>:janitor }
      - { can: list, resource: pods, namespace: <namespace>, as: system:serviceaccount:<namespace>:janitor }
      - { can: get, resource: secrets, namespace: <namespace>, as: system:serviceaccount:<namespace>:janitor }
      - { can: get, resource: pods, namespace: <namespace>, as: <colleague> }
      - { mayOnly: [get, list], resources: [pods, secrets], namespace: <namespace>, as: <colleague> }
solution: |
  # The bindings name the three users. Ask for each of them.
  kubectl -n <namespace> get rolebindings -o wide
  kubectl -n <namespace> auth can-i delete secrets --as=<person>
  echo <person> > /opt/answers/user.txt
  # The ServiceAccount janitor shares the Role, so change the bindings and not the Role.
  kubectl -n <namespace> edit rolebinding <app> <<'DIFF'
   subjects:
  -- apiGroup: rbac.authorization.k8s.io
  -  kind: User
  -  name: <person>
  DIFF
  kubectl -n <namespace> create rolebinding <person> --role=team-<culprit.b> --user=<person>
explanation: |
  `kubectl auth can-i --as` tests a user. A Role may serve several subjects, so look at its bindings before you change it.
