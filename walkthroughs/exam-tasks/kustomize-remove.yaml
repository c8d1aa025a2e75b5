title: Remove an object and a field in an overlay
items: [ckad/kustomize]
lesson: kustomize
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  person: person
  word: token
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course/<app>/{base,live} && cd /opt/course/<app>
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml |
    kubectl set env --local -f - DEBUG=true REGION=<word> -o yaml > base/deployment.yaml
  kubectl create configmap <app>-samples --from-literal=user=<person> --dry-run=client -o yaml > base/samples.yaml
  echo 'resources: [deployment.yaml, samples.yaml]' > base/kustomization.yaml
  printf 'resources: [../base]\nnamespace: <namespace>\n' > live/kustomization.yaml
  kubectl apply -k live
text: |
  The overlay `/opt/course/<app>/live` is applied. Change it, and not its base:

  1. The container must not have the variable `DEBUG`. Its other variables stay.
  2. The overlay must not build the ConfigMap `<app>-samples`.

  Then make the namespace `<namespace>` match the overlay.
goals:
  - title: The overlay builds neither
    points: 2
    all:
      - run: kubectl kustomize /opt/course/<app>/live
        contains: REGION
        lacks: [DEBUG, ConfigMap]
        about: what the overlay builds
      - run: cat /opt/course/<app>/live/[kK]ustomization* | yq '(.resources // []) + (.bases // []) | .[]'
        about: the resources of the overlay
        contains: ../base
  - title: The pod runs without the variable
    points: 2
    run: kubectl -n <namespace> exec deployment/<app> -- env
    contains: REGION=<word>
    lacks: DEBUG
    about: the variables of the container
  - title: The ConfigMap is gone from the cluster
    points: 1
    object: configmap/<app>-samples
    namespace: <namespace>
    count: 0
  - title: The base is unchanged
    points: 0
    unchanged: /opt/course/<app>/base
solution: |
  cd /opt/course/<app>/live
  vi kustomization.yaml <<'DIFF'
  +patches:
  +  - patch: |
  +      apiVersion: apps/v1
  +      kind: Deployment
  +      metadata: { name: <app> }
  +      spec:
  +        template:
  +          spec:
  +            containers: [{ name: nginx, env: [{ name: DEBUG, $patch: delete }] }]
  +  - patch: |
  +      apiVersion: v1
  +      kind: ConfigMap
  +      metadata: { name: <app>-samples }
  +      $patch: delete
  DIFF
  kubectl apply -k .
  kubectl -n <namespace> delete configmap <app>-samples
explanation: |
  `$patch: delete` removes an item of a list, or a whole object. `kubectl apply` does not delete objects that the overlay no longer
  builds.
