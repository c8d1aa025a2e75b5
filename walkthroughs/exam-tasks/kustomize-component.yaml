title: Turn a patch into a component, and share it
items: [cka/helm-kustomize, ckad/kustomize]
lesson: kustomize
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  second: namespace
  app: app
  cpu: [50m, 75m, 120m]
start: |
  kubectl create namespace <namespace>
  kubectl create namespace <second>
  mkdir -p /opt/course/<app> && cd /opt/course/<app> && mkdir base east west
  kubectl create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml > base/deployment.yaml
  echo 'resources: [deployment.yaml]' > base/kustomization.yaml
  cat > east/requests.yaml <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    name: <app>
  spec:
    template:
      spec:
        containers:
          - name: nginx
            resources:
              requests: { cpu: <cpu> }
  END
  printf 'resources: [../base]\nnamespace: <second>\npatches:\n  - path: requests.yaml\n' > east/kustomization.yaml
  printf 'resources: [../base]\nnamespace: <namespace>\n' > west/kustomization.yaml
  kubectl apply -k east
  kubectl apply -k west
  kubectl kustomize east > /var/tmp/.east
text: |
  `/opt/course/<app>` has a base and the overlays `east` and `west`. `east` has a patch that `west` now needs, too.

  1. Move the patch into a Kustomize component in `/opt/course/<app>/requests`.
  2. Use the component in both overlays, and apply `west`.

  The base must stay as it is, and `east` must build the same objects as before.
goals:
  - title: Both overlays use the component, which has the patch
    points: 2
    all:
      - run: cat /opt/course/<app>/requests/*
        about: the files in /opt/course/<app>/requests
        contains: [Component, <cpu>]
      - run: yq '.components[]' /opt/course/<app>/east/kustomization.yaml
        about: the components of east
        contains: ../requests
      - run: yq '.components[]' /opt/course/<app>/west/kustomization.yaml
        about: the components of west
        contains: ../requests
      - run: yq '.patches // [] | length' /opt/course/<app>/east/kustomization.yaml
        about: the number of patches in east/kustomization.yaml
        is: 0
      - run: yq '.patches // [] | length' /opt/course/<app>/west/kustomization.yaml
        about: the number of patches in west/kustomization.yaml
        is: 0
  - title: The overlay west has the request, and is applied
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu> } } }] } } } }
      - run: kubectl kustomize /opt/course/<app>/west
        about: what /opt/course/<app>/west builds
        contains: "cpu: <cpu>"
      - run: set -o pipefail; kubectl diff -k /opt/course/<app>/west | awk '/^[-+] /'
        about: the lines that applying /opt/course/<app>/west would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/<app>/west builds. Put each change into its files, and apply it.
  - title: The base and east build the same objects as before
    points: 0
    all:
      - { unchanged: /opt/course/<app>/base }
      - run: kubectl kustomize /opt/course/<app>/east
        about: what /opt/course/<app>/east builds
        sameAs: cat /var/tmp/.east
solution: |
  cd /opt/course/<app>
  mkdir requests
  mv east/requests.yaml requests/
  cat > requests/kustomization.yaml <<'END'
  apiVersion: kustomize.config.k8s.io/v1alpha1
  kind: Component
  patches:
    - path: requests.yaml
  END
  vi east/kustomization.yaml <<'DIFF'
  -patches:
  -  - path: requests.yaml
  +components: [../requests]
  DIFF
  vi west/kustomization.yaml <<'DIFF'
  +components: [../requests]
  DIFF
  kubectl apply -k west
explanation: |
  An overlay may not read a patch outside its folder. A component is a folder with `kind: Component`, and its patches apply to the objects of each overlay that names it.
earlier:
  0.7.0:
    goals[0].all[3].run: cd /opt/course/<app>; for overlay in east west; do yq '.patches // [] | length' $overlay/kustomization.yaml; done
    goals[0].all[3].is: [0, 0]
    goals[0].all[3].about: the numbers of patches that east and west still have themselves
    goals[0].all[4]: null
