kind: drill
title: The Service refuses every call
chapter: Services and networking
exams: [CKA, CKAD]
summary: The pods are ready, and no request reaches them.
lesson: services
docs:
  title: Debug Services
  url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The Service refuses every call
    text: |
      All 3 pods of `web` are ready, but this call is refused:

      ```sh
      kubectl exec client -- \
        wget -qO- -T 3 http://web
      ```

      Repair it, so that the Service uses all pods of `web`, including those of future releases.
    goals:
      - title: client reaches the Service web
        points: 2
        reach: service/web
        from: { object: pod/client }
        port: 80
      - title: The Service uses all pods of web, including future ones
        points: 3
        all:
          - object: endpointslices
            labels: kubernetes.io/service-name=web
            where: size(object.endpoints) >= 3 && object.endpoints.all(e, e.targetRef.name.startsWith('web-'))
            wanted: the 3 pods of web as endpoints
          - wanted: a selector with only labels that the pod template of web has
            any:
              - { object: service/web, where: "object.spec.selector == {'app': 'web'}" }
              - all:
                  - { object: service/web, where: "object.spec.selector.all(key, key in ['app', 'tier'])" }
                  - { object: deployment/web, where: has(object.spec.template.metadata.labels.tier) }
    hints:
      - when:
          all:
            - { object: pods, labels: tier=frontend }
            - { object: deployment/web, has: { spec: { template: { metadata: { labels: { tier: null } } } } } }
        say: These pods match now, but the next ones will not. Change the template of the Deployment, or the Service.
        mistake: kubectl label pods -l app=web tier=frontend
      - when: { object: deployment/web, labels: tier }
        say: You labelled the Deployment itself. A Service looks at the labels of pods, which come from `spec.template`.
        mistake: kubectl label deployment web tier=frontend
      - when: { not: { object: service/web } }
        say: The Service is gone. Click **Undo**, or create it again with `kubectl expose deployment web`.
        mistake: kubectl delete service web
      - when: { object: service/web, where: object.spec.type != 'ClusterIP' }
        say: The type says from where a Service can be reached. The client is inside the cluster, so `ClusterIP` was right.
        mistake: kubectl patch service web -p '{"spec":{"type":"NodePort"}}'
      - when: { requested: delete, resource: pods }
        say: The pods are healthy. Check whether the Service has endpoints.
        mistake: kubectl delete pods -l app=web --wait=false
      - say: "`kubectl describe service web` shows its selector and endpoints."
      - say: Compare the selector with `kubectl get pods --show-labels`. A pod must have all its labels.
    solution: |
      # The Service has no endpoints. It selects app=web and tier=frontend.
      kubectl describe service web
      # No pod has the label tier.
      kubectl get pods --show-labels
      kubectl edit service web <<'DIFF'
       selector:
         app: web
      -  tier: frontend
      DIFF
    explanation: The selector matches the pods now, so they are endpoints, and kube-proxy has written rules for them.
    trace: { object: service/web }
review:
  - The selector had a label that the pods lack.
  - The Service had no endpoints.
  - For such a Service, kube-proxy writes a rule that refuses connections.
