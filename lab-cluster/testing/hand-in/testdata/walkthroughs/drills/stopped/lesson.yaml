kind: drill
title: Stopped
cluster: { workers: 1 }
start: kubelab fault apply switch-off node-1
tasks:
  - title: Repair it
    goals:
      - { title: The kubelet runs, running: kubelet/node-1, points: 3 }
      - { title: The note exists, object: configmap/note, points: 2 }
      - { title: The report exists, object: configmap/report }
    hints: [{ say: Look at the node. }]
    solution: kubelab machine on node-1; kubectl create configmap note; kubectl create configmap report
