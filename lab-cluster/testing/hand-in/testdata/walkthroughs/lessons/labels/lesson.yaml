# The files in ../../../hand-ins/ answer this course. Every release must grade them as they are, so change neither.
title: Labels
cluster: { workers: 1 }
start: |
  kubectl create deployment web --image=nginx:1.27 --replicas=2
  kubectl create configmap paint --from-literal=colour=red
tasks:
  - title: Look
    goals:
      - { title: You listed the pods, requested: list, resource: pods }
      - { title: You saw them run, printed: Running }
    solution: kubectl get pods
  - title: Label a pod
    goals:
      - { title: One pod is chosen, object: pods, labels: chosen=yes, count: 1 }
      - { title: The paint is blue, object: configmap/paint, has: { data: { colour: blue } } }
    solution: |
      kubectl label $(kubectl get pods -o name | head -n 1) chosen=yes
      kubectl patch configmap paint -p '{"data":{"colour":"blue"}}'
  - title: Add a brush
    goals: [{ title: The brush exists, object: configmap/brush }]
    hints:
      - { when: { object: secret/brush }, say: The brush is a Secret., mistake: kubectl create secret generic brush }
    solution: kubectl create configmap brush
  - title: Bring it back
    question:
      ask: Does a deleted ConfigMap return?
      outcome: kubectl delete configmap paint
      choices: [{ text: It does, why: It has no owner. }, { text: It does not, right: true, why: It has no owner. }]
    goals: [{ title: The paint is blue again, object: configmap/paint, has: { data: { colour: blue } } }]
    solution: kubectl create configmap paint --from-literal=colour=blue
