# kubectl kustomize: each field of a kustomization, the references that follow a new name, and wrong files.
settleSeconds: 0
addons: false
files:
  kinds/kustomization.yaml: "resources: [all.yaml]\n"
  kinds/all.yaml: |
    {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard}}
    ---
    {apiVersion: example.com/v1, kind: Widget, metadata: {name: w}}
    ---
    {apiVersion: batch/v1, kind: CronJob, metadata: {name: tick}, spec: {jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: busybox}]}}}}}}
    ---
    {apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {template: {spec: {containers: [{name: a, image: busybox}]}}}}
    ---
    {apiVersion: v1, kind: ReplicationController, metadata: {name: old}, spec: {template: {spec: {containers: [{name: a, image: busybox}]}}}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: some}, spec: {podSelector: {matchLabels: {a: b}}}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: every}, spec: {podSelector: {}}}
    ---
    {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: budget}, spec: {selector: {matchLabels: {a: b}}}}
    ---
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}}
    ---
    {apiVersion: v1, kind: Namespace, metadata: {name: old}}
  selected/Kustomization: |
    resources: [../kinds]
    namespace: shop
    nameSuffix: -two
    labels: [{pairs: {stage: test}, includeSelectors: true}]
  linked/kustomization.yml: |
    resources: [all.yaml]
    namePrefix: x-
    namespace: shop
  linked/all.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      serviceName: db
      template:
        spec:
          priorityClassName: high
          imagePullSecrets: [{name: login}, {name: foreign}]
          containers: [{name: db, env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}, {name: B, valueFrom: {secretKeyRef: {name: login, key: b}}}]}]
          volumes:
          - {name: a, configMap: {name: settings}}
          - {name: b, secret: {secretName: login}}
          - {name: c, persistentVolumeClaim: {claimName: data}}
          - {name: d, projected: {sources: [{secret: {name: login}}]}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: db}}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {secretName: login}}
    ---
    {apiVersion: v1, kind: Secret, metadata: {name: login}}
    ---
    {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot}}
    ---
    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {volumeName: disk, storageClassName: fast}}
    ---
    {apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}}
    ---
    {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: fast}}
    ---
    {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}}
    ---
    {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: db}, spec: {scaleTargetRef: {kind: StatefulSet, name: db}}}
    ---
    {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: db}, spec: {defaultBackend: {service: {name: db}}, tls: [{secretName: login}]}}
    ---
    {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: reader}}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: reader}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
    subjects: [{kind: ServiceAccount, name: robot, namespace: default}, {kind: ServiceAccount, name: other, namespace: far}]
  base/kustomization.yaml: |
    resources: [web.yaml]
    configMapGenerator: [{name: settings, literals: [A=1, B=2]}]
  base/web.yaml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, labels: {tier: front}}
    spec:
      template:
        spec:
          initContainers: [{name: init, image: "registry.example.com:5000/tools"}]
          containers: [{name: web, image: "nginx:1.27", envFrom: [{configMapRef: {name: settings}}]}, {name: side, image: "nginx-exporter:1"}]
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}
  blue/kustomization.yaml: "{resources: [../base], namePrefix: blue-, configMapGenerator: [{name: settings, behavior: replace, literals: [C=3]}]}\n"
  green/kustomization.yaml: "{resources: [../base], namePrefix: green-}\n"
  east/kustomization.yaml: "{resources: [../base], namespace: east, configMapGenerator: [{name: settings, behavior: merge, literals: [A=9]}]}\n"
  west/kustomization.yaml: "{resources: [../base], namespace: west}\n"
  k/app.env: "A=1\n"
  k/app.conf: "port 80\n"
  k/patch.yaml: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {paused: true}}\n"
  k/ops.yaml: "- {op: remove, path: /spec/ports}\n"
  debug/kustomization.yaml: "{kind: Component, configMapGenerator: [{name: settings, behavior: merge, literals: [DEBUG=1]}]}\n"
  copied/kustomization.yaml: |
    resources: [../base]
    namePrefix: x-
    replacements:
    - source: {kind: Service, name: web}
      targets:
      - select: {kind: Deployment}
        fieldPaths: ["spec.template.spec.containers.[name=web].env.[name=HOST].value", "metadata.annotations.[a.b/c]"]
        options: {create: true}
    - path: more.yaml
  copied/more.yaml: |
    - source: {kind: Service, fieldPath: spec.ports.0.port}
      targets:
      - {select: {name: web}, reject: [{kind: Service}], fieldPaths: [spec.template.spec.containers.*.image], options: {delimiter: ":", index: 1}}
      - {select: {labelSelector: tier=front}, fieldPaths: [spec.replicas], options: {create: true}}
      - {select: {kind: ConfigMap}, fieldPaths: [data.A]}
  odd/kustomization.yaml: "{resources: [pod.yaml], patches: [{path: patch.yaml}]}\n"
  odd/pod.yaml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: odd
      annotations: {count: 1.10, flag: true}
      labels: {old: yes, day: 2026-01-02, mode: 0755, big: 12345678901234567}
      finalizers: [a]
    spec:
      hostname:
      subdomain: null
      containers:
      - &first
        name: a
        args: [x, y]
        env: [{name: A, value: a}, {name: B, value: first}, {name: B, value: second}]
        ports: [{containerPort: 80, protocol: TCP}, {containerPort: 81}]
        resources: {limits: {cpu: 0.50}}
      - {<<: *first, name: b, env: [], ports: []}
  plugged/kustomization.yaml: |
    resources: [all.yaml]
    namePrefix: x-
    configurations: [fields.yaml]
    generators: [secret.yaml]
    transformers: ["apiVersion: builtin\nkind: LabelTransformer\nmetadata: {name: a}\nlabels: {a: b}\nfieldSpecs: [{kind: Widget, path: spec/marks, create: true}]"]
    vars: [{name: LOGIN, objref: {apiVersion: v1, kind: Secret, name: login}}]
  plugged/fields.yaml: "{nameReference: [{kind: Secret, fieldSpecs: [{kind: Widget, path: spec/secret}]}], varReference: [{path: spec/note}]}\n"
  plugged/secret.yaml: "{apiVersion: builtin, kind: SecretGenerator, metadata: {name: login}, literals: [A=0123456789012345678901234567890123456789012345678901234567890123456789]}\n"
  plugged/all.yaml: |
    {apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, spec: {secret: login, note: "$(LOGIN) $(OTHER) $$(LOGIN)"}}
    ---
    {apiVersion: v1, kind: ConfigMap, metadata: {name: local, annotations: {config.kubernetes.io/local-config: "true"}}}
commands: |
  kubectl kustomize selected
  kubectl kustomize linked
  cd base; kubectl kustomize -o ../built.yaml; grep -c '^kind' ../built.yaml
  echo 'resources: [../green, ../blue]' > k/kustomization.yaml; kubectl kustomize k | grep -e settings -e '^  [A-C]:'
  echo 'resources: [../west, ../east]' > k/kustomization.yaml; kubectl kustomize k | grep -e settings -e namespace -e '^  [A-C]:'
  echo '{resources: [../kinds], labels: [{pairs: {x: z}, includeTemplates: true}], commonAnnotations: {note: a}}' > k/kustomization.yaml; kubectl kustomize k | grep -e '^kind' -e ' x: ' -e note
  echo '{bases: [../base], commonLabels: {x: z}, namespace: null}' > k/kustomization.yaml; kubectl kustomize k 2>/dev/null | grep -B1 ' x: '
  echo '{resources: [../base], images: [{name: nginx, newName: httpd}, {name: "registry.example.com:5000/tools", digest: "sha256:abc"}]}' > k/kustomization.yaml; kubectl kustomize k | grep image:
  echo '{resources: [../base], images: [{name: nginx, newTag: "2", digest: "sha256:abc"}]}' > k/kustomization.yaml; kubectl kustomize k | grep image:
  echo '{resources: [../green], replicas: [{name: web, count: 0}]}' > k/kustomization.yaml; kubectl kustomize k | grep replicas
  echo '{resources: [../base], replicas: [{name: nope, count: 2}]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | cut -d[ -f1
  echo '{generatorOptions: {labels: {a: b}, immutable: true}, secretGenerator: [{name: s, namespace: far, type: my/type, envs: [app.env], files: [app.conf, other=app.conf], options: {annotations: {c: d}}}]}' > k/kustomization.yaml; kubectl kustomize k
  echo '{configMapGenerator: [{name: a, options: {disableNameSuffixHash: true}, literals: [A=1]}, {name: b, literals: [A=1]}]}' > k/kustomization.yaml; kubectl kustomize k
  echo '{resources: [../base], configMapGenerator: [{name: settings, behavior: merge, options: {disableNameSuffixHash: true}}]}' > k/kustomization.yaml; kubectl kustomize k | grep settings
  echo '{resources: [../base], patchesStrategicMerge: [patch.yaml, "apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec: {type: NodePort}"]}' > k/kustomization.yaml; kubectl kustomize k 2>/dev/null | grep -e paused -e type
  echo '{resources: [../base], patchesJson6902: [{path: ops.yaml, target: {version: v1, kind: Service, name: web}}]}' > k/kustomization.yaml; kubectl kustomize k 2>/dev/null | grep -c ' ports:'
  echo '{resources: [../base], patches: [{patch: "$patch: delete\napiVersion: v1\nkind: Service\nmetadata: {name: web}"}]}' > k/kustomization.yaml; kubectl kustomize k | grep ^kind
  for target in 'group: apps' 'group: batch' 'version: v2' 'labelSelector: tier=front' 'labelSelector: tier=back' 'name: web' 'name: we' 'kind: Dep.*, namespace: default' 'namespace: far'; do echo "{resources: [../base], patches: [{path: patch.yaml, target: {$target}}]}" > k/kustomization.yaml; kubectl kustomize k | grep -c paused; done
  echo '' > k/kustomization.yaml; kubectl kustomize k
  echo '{resources: [../base], patches: [{path: ops.yaml}]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'must specify a target for JSON patch'
  echo '{resources: [../base], patches: [{target: {kind: Service}}]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'must specify one of patch and path'
  echo '{resources: [../kinds], patches: [{path: patch.yaml}]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'no resource matches strategic merge patch'
  echo '{resources: [../base, ../base]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'may not add resource with an already registered id'
  echo '{resources: [../k]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'cycle detected'
  echo '{configMapGenerator: [{name: a, behavior: merge}]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -o 'does not exist; cannot merge or replace'
  echo 'a: 1' > k/plain.yaml; echo '{resources: [plain.yaml]}' > k/kustomization.yaml; kubectl kustomize k 2>&1 | grep -c '^error'
  for path in nope k/app.env; do kubectl kustomize $path 2>&1 | grep -o 'must build at directory'; done
  for text in 'resources: a' 'namespace: [a]' 'images: [a]' 'commonLabels: {a: 1}' 'replicas: [{count: two}]' 'images: [{tag: a}]' 'resources: ['; do echo "$text" > k/kustomization.yaml; kubectl kustomize k; done
  echo 1A=b > k/odd.env; echo '{configMapGenerator: [{name: a, envs: [odd.env]}]}' > k/kustomization.yaml; kubectl kustomize k
  echo '{resources: [../base], components: [../debug], namePrefix: x-}' > k/kustomization.yaml; kubectl kustomize k | grep -e name: -e '^  [A-D]'
  for text in '{resources: [../debug]}' '{components: [../base]}' '{resources: [../base/web.yaml]}' '{resources: [nope.yaml]}' '{kind: Nope, namespace: a}'; do echo "$text" > k/kustomization.yaml; kubectl kustomize k 2>&1 | sed "s#$PWD##g"; done
  echo '{resources: [../base/web.yaml]}' > k/kustomization.yaml; mkdir out; kubectl kustomize k --load-restrictor LoadRestrictionsNone -o out; ls out
  kubectl kustomize copied
  for target in 'fieldPaths: [spec.nope]' 'fieldPaths: [spec.ports.3.port]' 'fieldPaths: [spec.ports], options: {delimiter: a}'; do echo "{resources: [../base], replacements: [{source: {kind: Deployment}, targets: [{select: {kind: Service}, $target}]}]}" > k/kustomization.yaml; kubectl kustomize k; done
  for source in 'kind: Job' 'name: web' 'kind: Service, fieldPath: a.b' 'kind: Service, options: {delimiter: e, index: 2}'; do echo "{resources: [../base], replacements: [{source: {$source}, targets: [{select: {kind: Service}}]}]}" > k/kustomization.yaml; kubectl kustomize k; done
  for op in 'add, path: /a/b' 'remove, path: /spec/nope' 'remove, path: /a/b' 'replace, path: /a/b' 'replace, path: /spec/ports/3' 'add, path: /spec/ports/3' 'test, path: /kind' 'nope, path: /a' 'replace, path: /spec/type' 'add, path: /spec/ports/-' 'move, from: /spec/ports, path: /a' 'copy, from: /spec/ports/0, path: /spec/ports/-1'; do echo "- {op: $op, value: 1}" > k/op.yaml; echo '{resources: [../base], patches: [{path: op.yaml, target: {kind: Service}}]}' > k/kustomization.yaml; kubectl kustomize k | sed -n '/^kind: Service/,/^---/p' | tr -d '\n '; echo; done
  for spec in '{env: [{name: C, value: c}, {name: A, $patch: delete}]}' '{env: [{$patch: replace}, {name: C}]}' '{env: null, args: [z]}' '{ports: [{containerPort: 80, name: x}]}' '{ports: [{containerPort: 81, protocol: TCP, name: x}]}' '{ports: [{containerPort: 82}]}' '{ports: [{containerPort: 80, protocol: UDP}]}' '{env: [{value: c}]}' '{resources: {$patch: delete}}' '{resources: {$patch: replace, requests: {cpu: 1}}}' '{resources: {$patch: nope}}' '{$patch: replace, image: b}'; do echo "{kind: Pod, apiVersion: v1, metadata: {name: odd, finalizers: [b]}, spec: {containers: [${spec%?}, name: a}]}}" > odd/patch.yaml; kubectl kustomize odd | sed -n '/finalizers/,$p' | tr -d '\n '; echo; done
  echo '{resources: [pod.yaml]}' > odd/kustomization.yaml; kubectl kustomize odd
  kubectl kustomize plugged
  echo '{resources: [../base], patches: [{patch: "{kind: Service, metadata: {name: new}}", target: {kind: Service}, options: {allowNameChange: true}}], sortOptions: {order: fifo}, buildMetadata: [originAnnotations, transformerAnnotations]}' > k/kustomization.yaml; kubectl kustomize k | grep -e '^kind' -e '^  name' -e path: -e configuredIn
