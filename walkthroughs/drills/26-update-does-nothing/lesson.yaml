kind: drill
title: The update does nothing
chapter: Application design and deployment
exams: [CKAD]
summary: The Deployment has the new image, and its pods the old one.
lesson: deployments
docs:
  title: Deployments
  url: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
minutes: 4
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  kubectl rollout status deployment api
  kubectl rollout pause deployment api
  kubectl set image deployment/api api=nginx:1.28
tasks:
  - title: The update does nothing
    text: |
      The Deployment `api` names nginx 1.28, but all 3 pods still run 1.27. Nothing reports an error.

      Get the new version running in all 3 pods.
    goals:
      - title: A pod runs nginx 1.28
        points: 2
        object: pods
        labels: app=api
        has: { spec: { containers: [{ image: nginx:1.28 }] } }
        condition: Ready
      - title: The rollout of 1.28 is complete
        points: 3
        all:
          - object: deployment/api
            has: { spec: { replicas: 3 }, status: { readyReplicas: 3, updatedReplicas: 3, replicas: 3 } }
            where: object.status.observedGeneration == object.metadata.generation
          - { object: deployment/api, has: { spec: { template: { spec: { containers: [{ image: nginx:1.28 }] } } } } }
    hints:
      - when: { not: { object: deployment/api } }
        say: You deleted the Deployment `api`, which must stay. Click **Undo**, and change it instead.
        mistake: kubectl delete deployment api
      - when: { requested: patch, resource: pods }
        say: You changed the pods by hand, so the next ones will be old again. Find out why the Deployment does not act.
        mistake: kubectl set image pods -l app=api api=nginx:1.28
      - when: { object: deployment/api, where: "object.spec.template.spec.containers[0].image != 'nginx:1.28'" }
        say: The image was right. Set it back, and read the conditions in `kubectl describe deployment api`.
        mistake: kubectl set image deployment/api api=nginx:latest
      - when: { object: deployment/api, where: object.spec.replicas < 3 }
        say: Scaling uses the old ReplicaSet, too. Go back to 3, and read the conditions of the Deployment.
        mistake: kubectl scale deployment api --replicas=0
      - when: { requested: delete, resource: pods }
        say: The old ReplicaSet has replaced them with old pods. Why is there no new ReplicaSet?
        mistake: kubectl delete pods -l app=api --wait=false
      - say: Read `Conditions` in `kubectl describe deployment api`.
      - say: "`kubectl rollout --help` lists the opposite of `pause`."
    solution: |
      # The condition Progressing has the reason DeploymentPaused.
      kubectl describe deployment api
      kubectl rollout resume deployment api
    explanation: After the pause, the controller rolled out all changes that had been made meanwhile.
    trace: { object: deployment/api }
review:
  - "The Deployment had `spec.paused: true`."
  - The API server stored the new template, but the controller created no ReplicaSet for it.
