title: Write commands that list and sort objects
items: [ckad/monitoring]
lesson: fast-kubectl
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  colour: colour
  shade: colour
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run <other> --image=httpd:2.4 --labels=tier=<colour>
  sleep 5
  kubectl -n <namespace> run <app> --image=nginx:1.27 --labels=tier=<shade>
  sleep 5
  kubectl -n <namespace> run <extra> --image=redis:7 --labels=tier=<colour>
  sleep 5
  kubectl -n <namespace> run <word> --image=nginx:1.72.9 --labels=tier=<shade>
text: |
  For the pods of the namespace `<namespace>`:

  1. Write a command to `/opt/answers/by-age.sh` that lists them by their creation time, the oldest first.
  2. Write a table of those with the label `tier=<colour>` to `/opt/answers/images.txt`. It has the columns `POD` and `IMAGE`, and
     is sorted by name.
  3. Write the namespace's events of the type `Warning`, and no others, to `/opt/answers/warnings.txt`.
goals:
  - title: The command sorts by age
    points: 2
    all:
      - run: bash /opt/answers/by-age.sh
        matches: (?s)<other>.*<app>.*<extra>.*<word>
        about: the output of /opt/answers/by-age.sh
        wanted: the pods in the order <other>, <app>, <extra>, <word>
        lacks: coredns
      - { file: /opt/answers/by-age.sh, contains: creationTimestamp }
  - title: The table has the two pods
    points: 2
    file: /opt/answers/images.txt
    sameAs: kubectl -n <namespace> get pods -l tier=<colour> -o custom-columns=POD:metadata.name,IMAGE:spec.containers[0].image
  - title: The file has only warnings
    points: 1
    file: /opt/answers/warnings.txt
    contains: nginx:1.72.9
    lacks: [Normal, Successfully assigned, kube-system]
solution: |
  echo 'kubectl get pods -n <namespace> --sort-by=.metadata.creationTimestamp' > /opt/answers/by-age.sh
  kubectl -n <namespace> get pods -l tier=<colour> -o 'custom-columns=POD:.metadata.name,IMAGE:.spec.containers[0].image' > /opt/answers/images.txt
  kubectl -n <namespace> events --types=Warning > /opt/answers/warnings.txt
explanation: |
  `--sort-by` and `custom-columns` take the path of any field. Without `--sort-by`, kubectl lists by name.
