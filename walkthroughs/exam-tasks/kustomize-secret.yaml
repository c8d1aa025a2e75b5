title: Generate a Secret with a fixed name from a file
items: [ckad/kustomize, cka/helm-kustomize]
lesson: kustomize
minutes: 6
cluster: { kubernetes: latest }
values:
  namespace: namespace
  app: app
  person: person
  word: token
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course/<app> && cd /opt/course/<app>
  printf 'DB_USER=<person>\nDB_PASSWORD=<word>\n' > database.env
  printf 'namespace: <namespace>\nresources: []\n' > kustomization.yaml
  kubectl -n <namespace> create deployment <app> --image=nginx:1.27
  kubectl -n <namespace> patch deployment <app> -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","envFrom":[{"secretRef":{"name":"<app>-database"}}]}]}}}}'
  kubectl -n <namespace> delete replicasets --all
text: |
  The Deployment `<app>` in the namespace `<namespace>` waits for the Secret `<app>-database`. Another team manages that Deployment, so do not change it.

  Let the kustomization in `/opt/course/<app>` generate the Secret, with one key for each line of `database.env`. Do not copy the values into the kustomization. Then apply it.
goals:
  - title: The container has both variables
    points: 2
    run: kubectl -n <namespace> exec deployment/<app> -- printenv DB_USER DB_PASSWORD
    is: [<person>, <word>]
  - title: The kustomization generates the Secret from the file, and is applied
    points: 2
    all:
      - run: kubectl diff -k /opt/course/<app> && kubectl kustomize /opt/course/<app>
        contains: ["kind: Secret", "DB_PASSWORD:"]
        matches: "name: <app>-database$"
      - file: /opt/course/<app>/kustomization.yaml
        contains: [secretGenerator, database.env]
        lacks: <word>
  - title: The Deployment still names the same Secret
    points: 0
    object: deployment/<app>
    namespace: <namespace>
    has: { spec: { template: { spec: { containers: [{ envFrom: [{ secretRef: { name: <app>-database } }] }] } } } }
solution: |
  cd /opt/course/<app>
  cat >> kustomization.yaml <<'END'
  secretGenerator:
    - name: <app>-database
      envs: [database.env]
      options: { disableNameSuffixHash: true }
  END
  kubectl apply -k .
explanation: |
  `envs` makes a key of each line, and `files` one key of the whole file. Kustomize cannot write the hash into a Deployment that it does not build, so the name must do without it.
