title: Turn a patch into a component, and share it
items: [cka/helm-kustomize, ckad/kustomize]
lesson: kustomize
minutes: 8
cluster: { kubernetes: latest }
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
  kubectl kustomize base > /var/tmp/.base
text: |
  `/opt/course/<app>` has a base and the overlays `east` and `west`. `east` has a patch that `west` now needs, too.

  1. Move the patch into a Kustomize component in `/opt/course/<app>/requests`.
  2. Use the component in both overlays, and apply `west`.

  The base must stay as it is, and `east` must build the same objects as before.
goals:
  - title: Both overlays use the component, which has the patch
    points: 2
    all:
      - file: /opt/course/<app>/requests/kustomization.yaml
        contains: Component
      - run: cd /opt/course/<app> && yq '.components[]' east/kustomization.yaml && yq '.components[]' west/kustomization.yaml
        matches: (?s)requests.*requests
      - run: cat /opt/course/<app>/requests/*
        contains: <cpu>
  - title: The overlay west has the request, and is applied
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ resources: { requests: { cpu: <cpu> } } }] } } } }
      - run: kubectl diff -k /opt/course/<app>/west && kubectl kustomize /opt/course/<app>/west
        contains: "cpu: <cpu>"
  - title: The base and east build the same objects as before
    points: 0
    run: cd /opt/course/<app> && kubectl kustomize base | cmp - /var/tmp/.base && kubectl kustomize east | cmp - /var/tmp/.east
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
  printf 'resources: [../base]\nnamespace: <second>\ncomponents: [../requests]\n' > east/kustomization.yaml
  echo 'components: [../requests]' >> west/kustomization.yaml
  kubectl apply -k west
explanation: |
  An overlay may not read a patch outside its folder. A component is a folder with `kind: Component`, and its patches apply to the objects of each overlay that names it.
