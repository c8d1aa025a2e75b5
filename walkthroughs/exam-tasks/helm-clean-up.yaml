title: Roll back one release, and remove another
items: [ckad/helm, cka/helm-kustomize]
lesson: helm
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  first: namespace
  second: namespace
  broken: colour
  old: colour
  kept: colour
  message: token
start: |
  helm repo add lab https://charts.lab.example
  helm install <old> lab/web --version 1.0.0 -n <second> --create-namespace
  helm install <kept> lab/web --version 1.1.0 -n <second>
  helm install <broken> lab/web -n <first> --create-namespace
  helm upgrade <broken> lab/web -n <first> --set-string message=<message> --wait
  helm upgrade <broken> lab/web -n <first> --set image.repository=ngnix
  helm upgrade <broken> lab/web -n <first> --set image.repository=ngnix,replicaCount=2
text: |
  The new pods of the Helm release `<broken>` in the namespace `<first>` do not start. Roll it back to the last revision that worked.

  One release in this cluster still uses version `1.0.0` of the chart `web`. Uninstall it, and write its name to `/opt/answers/release.txt`.
goals:
  - title: The release is back at the last revision that worked
    points: 2
    all:
      - run: helm get values <broken> -n <first> -o yaml
        contains: "message: <message>"
        lacks: ngnix
        about: the values of the release <broken>, which must be those of revision 2
      - { object: deployment/<broken>-web, namespace: <first>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
  - title: The old release is uninstalled
    all:
      - { object: deployment/<old>-web, namespace: <second>, count: 0 }
      - { object: secrets, namespace: <second>, labels: "owner=helm,name=<old>,status=deployed", count: 0 }
  - title: The file has its name
    file: /opt/answers/release.txt
    is: <old>
  - title: The other release stays
    points: 0
    unchanged: deployment/<kept>-web
    namespace: <second>
solution: |
  # Revision 3 brought the misspelt image, so revision 2 is the last that worked.
  helm history <broken> -n <first>
  helm get values <broken> -n <first> --revision 3
  helm rollback <broken> 2 -n <first>
  # The column CHART has the versions.
  helm list -A
  helm uninstall <old> -n <second>
  echo <old> > /opt/answers/release.txt
explanation: |
  Without `--wait`, Helm calls a revision deployed although its pods fail. `helm get values --revision N` shows what each revision changed.
