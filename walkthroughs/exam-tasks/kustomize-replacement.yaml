title: Keep a variable in step with a renamed Service
items: [ckad/kustomize, cka/helm-kustomize]
lesson: kustomize
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  colour: colour
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course/<app>/{base,live} && cd /opt/course/<app>
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
    kubectl set env --local -f - BACKEND=<other> -o yaml > base/frontend.yaml
  kubectl create deployment <other> --image=nginx:1.27 --dry-run=client -o yaml > base/backend.yaml
  kubectl create service clusterip <other> --tcp=80 --dry-run=client -o yaml > base/service.yaml
  echo 'resources: [frontend.yaml, backend.yaml, service.yaml]' > base/kustomization.yaml
  printf 'resources: [../base]\nnamespace: <namespace>\nnamePrefix: <colour>-\n' > live/kustomization.yaml
  kubectl apply -k live
text: |
  The overlay `/opt/course/<app>/live` gives all names a prefix. The variable `BACKEND` of the Deployment `<colour>-<app>` still names the Service without it, so its calls fail.

  Add a replacement to the overlay that copies the name of the Service into this variable, and apply the overlay. Do not write the new name into any file, and leave the base as it is.
goals:
  - title: The container reaches the Service through its variable
    points: 2
    all:
      - run: kubectl -n <namespace> exec deployment/<colour>-<app> -- printenv BACKEND
        about: BACKEND in the container
        is: <colour>-<other>
      - { request: http://<colour>-<other>, from: deployment/<colour>-<app>, namespace: <namespace> }
  - title: The overlay computes the name, and is applied
    points: 2
    all:
      - run: kubectl kustomize /opt/course/<app>/live
        about: what /opt/course/<app>/live builds
        contains: "value: <colour>-<other>"
      - run: set -o pipefail; kubectl diff -k /opt/course/<app>/live | awk '/^[-+] /'
        about: the lines that applying /opt/course/<app>/live would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/<app>/live builds. Put each change into its files, and apply it.
      - run: cat /opt/course/<app>/live/*
        contains: replacements
        lacks: <colour>-<other>
        about: the files of the overlay
        matches: 'kind"?: *"?Service'
        wanted: a replacement whose source has the kind Service
  - title: The base is unchanged
    points: 0
    unchanged: /opt/course/<app>/base
solution: |
  cd /opt/course/<app>/live
  vi kustomization.yaml <<'DIFF'
  +replacements:
  +  - source: { kind: Service, name: <other>, fieldPath: metadata.name }
  +    targets:
  +      - select: { kind: Deployment, name: <app> }
  +        fieldPaths:
  +          - spec.template.spec.containers.0.env.[name=BACKEND].value
  DIFF
  kubectl apply -k .
explanation: |
  Kustomize follows a new name only in fields that it knows as references. Replacements run after `namePrefix`, and can still select an object by its old name.
