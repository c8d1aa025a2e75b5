title: Generate a Secret with a fixed name from a file
items: [ckad/kustomize, cka/helm-kustomize]
lesson: kustomize
minutes: 6
cluster: { kubernetes: "1.37" }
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
    about: DB_USER and DB_PASSWORD in the container
  - title: The kustomization generates the Secret from the file, and is applied
    points: 2
    all:
      - run: kubectl kustomize /opt/course/<app>
        about: what /opt/course/<app> builds
        contains: ["kind: Secret", "DB_PASSWORD:"]
        matches: "name: <app>-database$"
        wanted: a Secret named <app>-database, without a hash
      - run: set -o pipefail; kubectl diff -k /opt/course/<app> | awk '/^[-+] /'
        about: the lines that applying /opt/course/<app> would still change
        wanted: no differences
        failed: The cluster differs from what /opt/course/<app> builds. Put each change into its files, and apply it.
      - { file: /opt/course/<app>/kustomization.yaml, contains: [secretGenerator, database.env], lacks: <word> }
  - title: The Deployment is unchanged
    points: 0
    unchanged: deployment/<app>
    namespace: <namespace>
solution: |
  cd /opt/course/<app>
  vi kustomization.yaml <<'DIFF'
  +secretGenerator:
  +  - name: <app>-database
  +    envs: [database.env]
  +    options: { disableNameSuffixHash: true }
  DIFF
  kubectl apply -k .
explanation: |
  `envs` makes a key of each line, and `files` one key of the whole file. Kustomize cannot write the hash into a Deployment that it does not build, so the name must do without it.
