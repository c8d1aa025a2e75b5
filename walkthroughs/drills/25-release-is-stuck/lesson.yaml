kind: drill
title: The release is stuck
chapter: Application design and deployment
exams: [CKA, CKAD]
summary: Go back to the last version that worked.
lesson: deployments
docs:
  title: Deployments
  url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  kubectl rollout status deployment web
  kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"nginx:1.27","env":[{"name":"THEME","value":"winter"}]}]}}}}'
  kubectl rollout status deployment web
  kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","image":"nginx:1.281","env":[{"name":"THEME","value":"sale"}]}]}}}}'
  sleep 5
  kubectl set image deployment/web web=nginx:v1.28
  sleep 5
tasks:
  - title: The release is stuck
    text: |
      Two releases of `web` went out this morning, and neither came up. Customers still reach the old pods.

      Go back to the last version that worked, with all its settings.
    goals:
      - title: web has the last version that worked
        points: 3
        object: deployment/web
        has:
          spec:
            template:
              spec: { containers: [{ image: nginx:1.27, env: [{ name: THEME, value: winter }] }] }
        where: size(object.spec.template.spec.containers) == 1 && size(object.spec.template.spec.containers[0].env) == 1
        wanted: the template of revision 2, with nginx:1.27 and only THEME=winter
      - title: The rollout is complete
        points: 2
        object: deployment/web
        has: { spec: { replicas: 3 }, status: { readyReplicas: 3, updatedReplicas: 3, replicas: 3 } }
        where: object.status.observedGeneration == object.metadata.generation
    hints:
      - when: { not: { object: deployment/web } }
        say: You deleted the Deployment `web`, which must stay. Click **Undo**, and change it instead.
        mistake: kubectl delete deployment web
      - when:
          object: deployment/web
          has: { spec: { template: { spec: { containers: [{ image: nginx:1.281 }] } } } }
        say: "`undo` goes back one revision, and that one is broken, too. Choose one with `--to-revision`."
        mistake: kubectl rollout undo deployment web
      - when: { object: deployment/web, has: { spec: { template: { spec: { containers: [{ image: nginx:1.26 }] } } } } }
        say: That version works, but a later one did, too. Which image did the running pods have?
        mistake: kubectl rollout undo deployment web --to-revision=1
      - when:
          object: deployment/web
          has: { spec: { template: { spec: { containers: [{ image: nginx:1.27, env: [{ value: sale }] }] } } } }
        say: The image is right, but the releases changed more. A rollback restores the whole template.
        mistake: kubectl set image deployment/web web=nginx:1.27
      - when: { requested: delete, resource: pods }
        say: The ReplicaSets replace deleted pods as they were. The Deployment must name another version.
        mistake: kubectl delete pods --field-selector=status.phase=Pending
      - say: "`kubectl get rs -o wide` shows which version has ready pods."
      - say: "`kubectl rollout history deployment web --revision=N` shows a revision, and `rollout undo --to-revision=N` restores it."
    solution: |
      # The ReplicaSet with the ready pods has nginx:1.27.
      kubectl get replicasets -o wide
      # That is revision 2. It also has its own value for THEME, so the image alone is not enough.
      kubectl rollout history deployment web --revision=2
      kubectl rollout undo deployment web --to-revision=2
    explanation: The Deployment took the template of revision 2 from its old ReplicaSet.
    trace: { object: pods, labels: app=web }
review:
  - Both releases named tags that do not exist.
  - Their first pod never became ready.
  - The rolling update waited for it, and kept the old pods running.
