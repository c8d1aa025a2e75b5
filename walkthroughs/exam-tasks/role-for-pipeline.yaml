title: Give a ServiceAccount rights in one namespace
items: [cka/rbac, ckad/access]
lesson: rbac
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  kind: [daemonsets, statefulsets]
start: |
  kubectl create namespace <namespace>
text: |
  A pipeline deploys into the namespace `<namespace>`.

  1. Create the ServiceAccount `<app>-ci` there.
  2. Create the ClusterRole `<app>-deployer`. It allows only `create` and `update` of `deployments` and `<kind>`.
  3. Grant the ClusterRole to the ServiceAccount, in `<namespace>` only.
goals:
  - title: The ServiceAccount exists
    points: 1
    object: serviceaccount/<app>-ci
    namespace: <namespace>
  - title: The ClusterRole exists and is granted in <namespace>
    points: 1
    all:
      - { object: clusterrole/<app>-deployer }
      - { object: rolebindings, namespace: <namespace>, has: { roleRef: { kind: ClusterRole, name: <app>-deployer } } }
  - title: The ServiceAccount has exactly these rights
    points: 3
    all:
      - { can: create, resource: deployments, namespace: <namespace>, as: system:serviceaccount:<namespace>:<app>-ci }
      - { can: update, resource: deployments, namespace: <namespace>, as: system:serviceaccount:<namespace>:<app>-ci }
      - { can: create, resource: <kind>, namespace: <namespace>, as: system:serviceaccount:<namespace>:<app>-ci }
      - { can: update, resource: <kind>, namespace: <namespace>, as: system:serviceaccount:<namespace>:<app>-ci }
      - mayOnly: [create, update]
        resources: [deployments, <kind>]
        namespace: <namespace>
        as: system:serviceaccount:<namespace>:<app>-ci
      - not: { can: create, resource: deployments, namespace: <namespace>, as: system:serviceaccount:<namespace>:default }
solution: |
  kubectl -n <namespace> create serviceaccount <app>-ci
  kubectl create clusterrole <app>-deployer --verb=create,update --resource=deployments,<kind>
  kubectl -n <namespace> create rolebinding <app>-deployer --clusterrole=<app>-deployer --serviceaccount=<namespace>:<app>-ci
explanation: |
  A RoleBinding limits a ClusterRole to its own namespace. A ClusterRoleBinding would grant it everywhere.
