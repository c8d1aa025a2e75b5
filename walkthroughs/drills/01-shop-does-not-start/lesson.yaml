kind: drill
title: The shop does not start
chapter: Troubleshooting
exams: [CKA, CKAD]
summary: A new Deployment has no ready pod.
lesson: deployments
docs:
  title: Images
  url: https://kubernetes.io/docs/concepts/containers/images/
minutes: 4
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The shop does not start
    text: |
      A colleague created the Deployment `shop` and went to lunch. It should run 2 pods of nginx 1.27, but none is ready.

      Find the cause and repair it.
    goals:
      - title: shop runs nginx 1.27
        points: 2
        object: deployment/shop
        where: object.spec.template.spec.containers[0].image.matches('(^|/)nginx:1[.]27([^0-9]|$)')
        wanted: the image nginx:1.27
      - title: shop has 2 ready pods
        points: 3
        object: deployment/shop
        has: { spec: { replicas: 2 }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
        where: object.status.observedGeneration == object.metadata.generation
    hints:
      - when: { not: { object: deployment/shop } }
        say: You deleted the Deployment `shop`, which must stay. Click **Undo**, and change it instead.
        mistake: kubectl delete deployment shop
      - when:
          object: deployment/shop
          where: object.spec.template.spec.containers[0].image.startsWith('ngnix') && object.spec.template.spec.containers[0].image != 'ngnix:1.27'
        say: You changed the tag, but the registry does not know the name before it. Read it letter by letter.
        mistake: kubectl set image deployment/shop shop=ngnix:latest
      - when:
          object: deployment/shop
          where: object.spec.template.spec.containers[0].image in ['nginx', 'nginx:latest']
        say: The name is right now, but without the tag `1.27` you get the newest release.
        mistake: kubectl set image deployment/shop shop=nginx
      - when: { requested: patch, resource: pods }
        say: You changed the pods. The next pod comes from the Deployment, which still has the fault.
        mistake: kubectl set image pods -l app=shop shop=nginx:1.27
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read their events with `kubectl describe pod NAME`.
        mistake: kubectl delete pods -l app=shop --wait=false
      - say: "`kubectl describe pod NAME` ends with the events of the pod."
      - say: Compare the name of the image with `nginx`. `kubectl set image` changes it.
    solution: |
      # The status says that the pods cannot get their image.
      kubectl get pods
      # The events at the end name the image: ngnix, with two letters swapped.
      kubectl describe pods -l app=shop --show-events
      # Correct the Deployment, because every new pod comes from its template.
      kubectl set image deployment/shop shop=nginx:1.27
    explanation: With the right name in the template, the Deployment rolled out new pods.
    trace: { object: pods, labels: app=shop }
review:
  - The template named the image `ngnix`.
  - The registry has no such image, so each pull failed.
  - The kubelet waited longer after each try, which shows as `ImagePullBackOff`.
