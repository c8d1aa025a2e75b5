kind: drill
title: Running, but never ready
chapter: Observability
exams: [CKA, CKAD]
summary: Healthy pods get no requests.
lesson: probes
docs:
  title: Configure Liveness, Readiness and Startup Probes
  url: https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  sleep 15
tasks:
  - title: Running, but never ready
    text: |
      Both pods of `site` are `Running`, and their page works. Still, the Service refuses every call.

      ```sh
      kubectl exec client -- \
        wget -qO- -T 3 http://site
      ```

      Repair it, for future pods, too. The Service must still use only pods that pass an `httpGet` check of their page.
    goals:
      - title: site has 2 ready pods
        points: 3
        all:
          - object: deployment/site
            has: { spec: { replicas: 2 }, status: { readyReplicas: 2, updatedReplicas: 2, replicas: 2 } }
            where: object.status.observedGeneration == object.metadata.generation
          - object: deployment/site
            where: >-
              object.spec.template.spec.containers.exists(c, c.readinessProbe.httpGet.path != '/healthz' ||
              has(c.volumeMounts) || has(c.lifecycle.postStart) || has(c.command) || has(c.args))
            wanted: a repair in the pod template, so that future pods become ready, too
      - title: client reaches the Service
        points: 2
        reach: service/site
        from: { object: pod/client }
        port: 80
      - title: Only pods that pass an HTTP check get requests
        points: 0
        all:
          - object: deployment/site
            has: { spec: { template: { spec: { containers: [{ readinessProbe: { httpGet: {} } }] } } } }
          - object: deployment/site
            where: object.spec.template.spec.containers[0].image.contains('nginx')
            wanted: the same web server, nginx
          - { object: service/site, has: { spec: { publishNotReadyAddresses: false } } }
    hints:
      - when:
          object: deployment/site
          has: { spec: { template: { spec: { containers: [{ readinessProbe: null }] } } } }
        say: Without a probe, a pod gets requests as soon as it starts, even if it is broken. Click **Undo**, and correct the probe.
        mistake: |
          kubectl patch deployment site --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
      - when: { object: service/site, has: { spec: { publishNotReadyAddresses: true } } }
        say: Now the Service also uses broken pods. Click **Undo**, and find out why these are not ready.
        mistake: kubectl patch service site -p '{"spec":{"publishNotReadyAddresses":true}}'
      - when:
          object: deployment/site
          where: object.spec.template.spec.containers[0].readinessProbe.httpGet.port != 80
        say: "The port was right: the server answers there, with an error code."
        mistake: |
          kubectl patch deployment site --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/readinessProbe/httpGet/port","value":8080}]'
      - when:
          object: deployment/site
          where: has(object.spec.template.spec.containers[0].readinessProbe.initialDelaySeconds)
        say: The server is not slow. The event shows which code it answers with.
        mistake: |
          kubectl patch deployment site --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe/initialDelaySeconds","value":30}]'
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read their events.
        mistake: kubectl delete pods -l app=site --wait=false
      - say: The event `Unhealthy` has the answer that the probe gets.
      - say: 404 means that the server has no such path. It does serve `/`.
    solution: |
      # The pods run, but READY says 0/1.
      kubectl get pods
      # The readiness probe asks for /healthz, and the event Unhealthy shows a 404.
      kubectl describe pods -l app=site --show-events
      # Let it ask for a page that nginx has.
      kubectl edit deployment site <<'DIFF'
       httpGet:
      -  path: /healthz
      +  path: /
      DIFF
    explanation: The probe gets 200 now, so the pods are ready and are endpoints of the Service.
    trace: { object: pods, labels: app=site }
review:
  - The readiness probe asked for `/healthz`, and got 404.
  - The kubelet reported the pods as not ready.
  - The Service had no ready endpoints, and refused connections.
