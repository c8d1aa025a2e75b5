title: Install an operator with Kustomize, and complete its rights
items: [cka/operators, ckad/extensions]
lesson: controller
minutes: 9
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  word: token
images:
  operator: |
    image: registry.example.com/site-operator
    operator:
      name: site-operator
      simulated: It publishes a page for each Site.
      rules:
        - for: example.com/v1/Site
          steps:
            - update:
                apiVersion: v1
                kind: ConfigMap
                metadata: { name: "${self.metadata.name}-page" }
                data: { title: "${self.spec.title}" }
              owned: true
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  mkdir -p /opt/course/operator && cd /opt/course/operator
  cat > crd.yaml <<'END'
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: sites.example.com }
  spec:
    group: example.com
    scope: Namespaced
    names: { kind: Site, plural: sites }
    versions:
      - name: v1
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties: { spec: { type: object, properties: { title: { type: string } } } }
  END
  cat > deployment.yaml <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: site-operator, namespace: <namespace>, labels: { app: site-operator } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: site-operator } }
    template:
      metadata: { labels: { app: site-operator } }
      spec:
        serviceAccountName: site-operator
        containers: [{ name: operator, image: registry.example.com/site-operator:1.2 }]
  END
  cat > rbac.yaml <<'END'
  apiVersion: v1
  kind: ServiceAccount
  metadata: { name: site-operator, namespace: <namespace> }
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: { name: site-operator }
  rules:
    - { apiGroups: [example.com], resources: [sites], verbs: [get, list, watch] }
    - { apiGroups: [""], resources: [events], verbs: [create, patch] }
    - { apiGroups: [""], resources: [configmaps], verbs: [get, list, watch] }
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: { name: site-operator }
  roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: site-operator }
  subjects: [{ kind: ServiceAccount, name: site-operator, namespace: <namespace> }]
  END
  echo 'resources: [crd.yaml, rbac.yaml, deployment.yaml]' > kustomization.yaml
text: |
  `/opt/course/operator` has the kustomization of an operator. For each Site, the operator creates and updates a ConfigMap.

  1. Install the operator.
  2. Create the Site `<app>` in the namespace `<second>`, with the title `<word>`.
  3. The operator cannot do its job yet. Correct the kustomization's files and apply them. Grant no verb that the job does not need,
     such as `delete`.
goals:
  - title: The operator runs
    points: 1
    object: deployment/site-operator
    namespace: <namespace>
    has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } }
  - title: The operator has published the Site
    points: 3
    object: configmap/<app>-page
    namespace: <second>
    has: { data: { title: <word> }, metadata: { ownerReferences: [{ kind: Site, name: <app> }] } }
  - title: The files grant what it needs, and no more
    points: 1
    all:
      - run: kubectl kustomize /opt/course/operator
        about: what /opt/course/operator builds
        contains: "kind: ClusterRole"
      - run: set -o pipefail; kubectl diff -k /opt/course/operator | awk '/^[-+] /'
        about: the lines that applying /opt/course/operator would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/operator builds. Put each change into its files, and apply it.
      - { can: create, resource: configmaps, namespace: <second>, as: system:serviceaccount:<namespace>:site-operator }
      - mayOnly: [get, list, watch, create, update, patch]
        resources: [sites.example.com, events, configmaps]
        namespace: "*"
        as: system:serviceaccount:<namespace>:site-operator
      - any:
          - { can: update, resource: configmaps, namespace: <second>, as: system:serviceaccount:<namespace>:site-operator }
          - { can: patch, resource: configmaps, namespace: <second>, as: system:serviceaccount:<namespace>:site-operator }
      - not: { can: create, resource: sites.example.com, namespace: <second>, as: system:serviceaccount:<namespace>:site-operator }
solution: |
  cd /opt/course/operator
  kubectl apply -k .
  kubectl wait --for=condition=Established crd/sites.example.com
  kubectl -n <second> apply -f - <<'END'
  apiVersion: example.com/v1
  kind: Site
  metadata: { name: <app> }
  spec: { title: <word> }
  END
  kubectl -n <namespace> rollout status deployment/site-operator
  # The log says that it may not create ConfigMaps.
  kubectl -n <namespace> logs deployment/site-operator
  vi rbac.yaml <<'DIFF'
  -- { apiGroups: [""], resources: [configmaps], verbs: [get, list, watch] }
  +- { apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, update] }
  DIFF
  kubectl apply -k .
explanation: |
  An operator is an ordinary client of the API server. Its log shows each request that its ServiceAccount may not make.
