title: Collect lines from the logs of several containers
items: [cka/logs, ckad/logs]
lesson: debugging
minutes: 5
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  extra: app
  colour: colour
  code: 500..599
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    containers:
      - name: web
        image: busybox:1.36
        command: [sh, -c, "echo ERROR web is slow; sleep 86400"]
      - name: worker
        image: busybox:1.36
        command: [sh, -c, "for i in $(seq 40); do echo INFO job $i; [ $((i % 13)) = 0 ] && echo ERROR job $i code <code>; done; sleep 86400"]
  END
  for name in <other> <extra>; do
    kubectl -n <namespace> run $name --image=busybox:1.36 --labels=tier=<colour> -- sh -c "seq 30; echo $name is ready; sleep 86400"
  done
text: |
  In the namespace `<namespace>`:

  1. Write the lines with `ERROR` from the log of the container `worker` of the Pod `<app>` to `/opt/answers/errors.txt`.
  2. Write the last log line of each pod with the label `tier=<colour>` to `/opt/answers/last.txt`.
goals:
  - title: The file has the three errors
    points: 2
    file: /opt/answers/errors.txt
    is: [ERROR job 13 code <code>, ERROR job 26 code <code>, ERROR job 39 code <code>]
    ignore: ^(\[\S+\] )?(\d{4}-\d\d-\d\dT\S+ (std(out|err) F )?)?
  - title: The file has the two last lines
    points: 2
    file: /opt/answers/last.txt
    is: [<other> is ready, <extra> is ready]
    anyOrder: true
    ignore: ^(\[\S+\] )?(\d{4}-\d\d-\d\dT\S+ (std(out|err) F )?)?
solution: |
  kubectl -n <namespace> logs <app> -c worker | grep ERROR > /opt/answers/errors.txt
  kubectl -n <namespace> logs -l tier=<colour> --tail=1 > /opt/answers/last.txt
explanation: |
  Without `-c`, kubectl shows the first container. With a selector, `--tail` counts for each pod.
