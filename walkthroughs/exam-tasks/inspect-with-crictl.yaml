title: Inspect and remove a container with crictl
items: [cka/logs, cka/interfaces]
lesson: kubelet
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  other: app
  token: token
  word: token
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> run <app> --image=busybox:1.36 -- sh -c 'echo started <token>; sleep 86400'
  kubectl -n <namespace> run <other> --image=busybox:1.36 -- sh -c 'echo started <word>; sleep 86400'
  kubectl -n <namespace> wait pod/<app> --for=condition=Ready
  kubectl -n <namespace> get pod <app> -o jsonpath='{.status.containerStatuses[0].containerID}' | cut -d/ -f3 | cut -c1-13 > /var/tmp/.id
text: |
  Use `crictl` on the node that runs the Pod `<app>` of the namespace `<namespace>`. `ssh NODE` opens a shell there.

  1. Write the ID of the pod's container to `/opt/answers/id.txt`, and its log to `/opt/answers/container.log`. Both files are on
     your own computer.
  2. Then stop that container, so that the kubelet starts a new one in the same pod.
goals:
  - title: The file has the ID
    points: 1
    run: sed 's,^containerd://,,' /opt/answers/id.txt | cut -c1-13
    about: the start of the ID in /opt/answers/id.txt
    sameAs: cat /var/tmp/.id
  - title: The file has the log
    points: 1
    file: /opt/answers/container.log
    is: started <token>
    ignore: ^(\[\S+\] )?(\d{4}-\d\d-\d\dT\S+ (std(out|err) F )?)?
  - title: The container was restarted
    points: 2
    all:
      - { unchanged: pod/<app>, namespace: <namespace>, only: [uid] }
      - object: pod/<app>
        namespace: <namespace>
        condition: Ready
        where: object.status.containerStatuses[0].restartCount > 0
        wanted: at least one restart
      - { object: pod/<other>, namespace: <namespace>, has: { status: { containerStatuses: [{ restartCount: 0 }] } } }
solution: |
  node=$(kubectl -n <namespace> get pod <app> -o jsonpath='{.spec.nodeName}')
  ssh $node sudo crictl ps -q --name <app> > /opt/answers/id.txt
  ssh $node sudo crictl logs $(cat /opt/answers/id.txt) > /opt/answers/container.log
  ssh $node sudo crictl stop $(cat /opt/answers/id.txt)
explanation: |
  `crictl` talks to the runtime of one node, without the API server. The kubelet notices a stopped container, and applies the pod's
  restart policy.
