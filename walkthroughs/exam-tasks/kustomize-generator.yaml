title: Generate a ConfigMap, and patch one environment
items: [ckad/kustomize, cka/helm-kustomize]
lesson: kustomize
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  colour: colour
  memory: [96Mi, 128Mi, 192Mi]
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  mkdir -p /opt/course/<app> && cd /opt/course/<app> && mkdir base staging production
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml > base/deployment.yaml
  echo 'resources: [deployment.yaml]' > base/kustomization.yaml
  printf 'resources: [../base]\nnamespace: <second>\n' > staging/kustomization.yaml
  printf 'resources: [../base]\nnamespace: <namespace>\n' > production/kustomization.yaml
  kubectl apply -k staging
  kubectl apply -k production
  kubectl kustomize staging > /var/tmp/.staging
text: |
  `/opt/course/<app>` has a base and the overlays `staging` and `production`. For `production` only:

  1. Generate the ConfigMap `<app>-settings` with `THEME=<colour>`. Its name must keep the hash that Kustomize appends.
  2. Give the container all keys of this ConfigMap as environment variables, and a memory limit of `<memory>`.
  3. Apply the overlay.
goals:
  - title: The container has the variable from a generated ConfigMap
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].envFrom.exists(e, !has(e.prefix) || e.prefix == '')
        wanted: envFrom without a prefix, so that the variable is named THEME
      - run: kubectl -n <namespace> exec deployment/<app> -- printenv THEME
        is: <colour>
        about: the variable THEME in the container
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].envFrom.exists(e, e.configMapRef.name.matches('^<app>-settings-[a-z0-9]{10}$'))
        wanted: envFrom with the generated name of <app>-settings, which ends in a hash
  - title: The overlay has the limit, and is applied
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ resources: { limits: { memory: <memory> } } }] } } } }
      - run: kubectl kustomize /opt/course/<app>/production
        about: what /opt/course/<app>/production builds
        contains: ["memory:", THEME, envFrom]
      - run: set -o pipefail; kubectl diff -k /opt/course/<app>/production | awk '/^[-+] /'
        about: the lines that applying /opt/course/<app>/production would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/<app>/production builds. Put each change into its files, and apply it.
  - title: The overlay staging builds the same objects as before
    points: 0
    run: kubectl kustomize /opt/course/<app>/staging
    about: what /opt/course/<app>/staging builds
    sameAs: cat /var/tmp/.staging
solution: |
  cd /opt/course/<app>/production
  vi kustomization.yaml <<'DIFF'
  +configMapGenerator:
  +  - { name: <app>-settings, literals: [THEME=<colour>] }
  +patches:
  +  - patch: |
  +      apiVersion: apps/v1
  +      kind: Deployment
  +      metadata: { name: <app> }
  +      spec:
  +        template:
  +          spec:
  +            containers:
  +              - name: nginx
  +                envFrom: [{ configMapRef: { name: <app>-settings } }]
  +                resources: { limits: { memory: <memory> } }
  DIFF
  kubectl apply -k .
explanation: |
  Kustomize writes the generated name into each reference. So a new value changes the pod template, and the pods are replaced.
earlier:
  0.7.0:
    goals[0].all[0]: null
