title: Paint a wall
items: [cka/configuration]
lesson: labels
cluster: { preset: managed, workers: 1 }
values: { colour: [red] }
install: [fence.yaml]
text: Create the ConfigMap `wall` with `colour=<colour>`, and delete `fence`.
goals:
  - { title: wall is <colour>, points: 2, object: configmap/wall, has: { data: { colour: <colour> } } }
  - { title: fence is gone, object: configmap/fence, count: 0 }
solution: kubectl create configmap wall --from-literal=colour=<colour>; kubectl delete configmap fence
explanation: Two commands do it.
