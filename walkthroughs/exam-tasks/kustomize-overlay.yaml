title: Write an overlay for a base
items: [ckad/kustomize, cka/helm-kustomize]
lesson: kustomize
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  replicas: 2..4
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course/<app>/base && cd /opt/course/<app>/base
  kubectl create deployment <app> --image=nginx:1.26 --dry-run=client -o yaml > deployment.yaml
  kubectl create service clusterip <app> --tcp=80 --dry-run=client -o yaml > service.yaml
  echo 'resources: [deployment.yaml, service.yaml]' > kustomization.yaml
text: |
  `/opt/course/<app>/base` is a Kustomize base. Do not change it. Create the overlay `/opt/course/<app>/<colour>`, which:

  - puts all objects into the namespace `<namespace>`, and prefixes their names with `<colour>-`
  - runs `<replicas>` replicas of `nginx:1.28`

  Then apply the overlay.
goals:
  - title: The overlay builds these objects
    points: 2
    all:
      - run: kubectl kustomize /opt/course/<app>/<colour>
        contains: ["name: <colour>-<app>", "namespace: <namespace>", "replicas: <replicas>", nginx:1.28, "kind: Service"]
        about: what the overlay builds
      - run: cat /opt/course/<app>/<colour>/[kK]ustomization* | yq '(.resources // []) + (.bases // []) | .[]'
        about: the resources of the overlay
        contains: ../base
  - title: The application runs, as the overlay describes it
    points: 2
    all:
      - { containerOf: deployment/<colour>-<app>, namespace: <namespace>, image: nginx:1.28 }
      - object: deployment/<colour>-<app>
        namespace: <namespace>
        has: { status: { replicas: <replicas>, updatedReplicas: <replicas>, readyReplicas: <replicas> } }
      - { object: service/<colour>-<app>, namespace: <namespace> }
      - run: set -o pipefail; kubectl diff -k /opt/course/<app>/<colour> | awk '/^[-+] /'
        about: the lines that applying /opt/course/<app>/<colour> would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/<app>/<colour> builds. Put each change into its files, and apply it.
  - title: The base is unchanged
    points: 0
    unchanged: /opt/course/<app>/base
solution: |
  mkdir /opt/course/<app>/<colour> && cd /opt/course/<app>/<colour>
  cat > kustomization.yaml <<'END'
  resources: [../base]
  namespace: <namespace>
  namePrefix: <colour>-
  replicas: [{ name: <app>, count: <replicas> }]
  images: [{ name: nginx, newTag: "1.28" }]
  END
  kubectl apply -k .
explanation: |
  An overlay names its base as a resource. `replicas` and `images` use the names of the base, without the prefix.
