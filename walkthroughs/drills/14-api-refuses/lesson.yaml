kind: drill
title: The API has endpoints, and still refuses
chapter: Services and networking
exams: [CKA, CKAD]
summary: Requests reach the pods, and get no answer.
lesson: services
docs:
  title: Debug Services
  url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The API has endpoints, and still refuses
    text: |
      The Service `api` has endpoints, but this call is refused. Repair it. Clients must keep using port 80, and the pods must keep their image.

      ```sh
      kubectl exec client -- \
        wget -qO- -T 3 http://api
      ```
    goals:
      - title: client reaches the Service api
        points: 3
        reach: service/api
        from: { object: pod/client }
      - title: It does so on port 80
        points: 2
        reach: service/api
        from: { object: pod/client }
        port: 80
      - title: The same application answers
        points: 0
        all:
          - { object: service/api, has: { spec: { selector: { app: api } } } }
          - object: deployment/api
            has: { spec: { template: { spec: { containers: [{ image: "nginxinc/nginx-unprivileged:1.27" }] } } } }
    hints:
      - when: { object: service/api, where: "object.spec.ports.all(p, p.port != 80)" }
        say: "`port` is what clients call, and must stay 80. `targetPort` is the port of the pods."
        mistake: |
          kubectl patch service api --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080},{"op":"replace","path":"/spec/ports/0/targetPort","value":8080}]'
      - when:
          object: deployment/api
          has: { spec: { template: { spec: { containers: [{ ports: [{ containerPort: 80 }] }] } } } }
        say: "`containerPort` only describes a port. It does not make the program listen there."
        mistake: |
          kubectl patch deployment api --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/ports","value":[{"containerPort":80}]}]'
      - when: { not: { object: service/api } }
        say: The Service is gone. Click **Undo**, or create it again with `kubectl expose`, `--port=80` and the right `--target-port`.
        mistake: kubectl delete service api
      - when: { object: service/api, where: object.spec.type != 'ClusterIP' }
        say: The type says from where a Service can be reached. The client is inside the cluster, so `ClusterIP` was right.
        mistake: kubectl patch service api -p '{"spec":{"type":"NodePort"}}'
      - when: { requested: delete, resource: pods }
        say: The pods are healthy. Find out on which port they listen.
        mistake: kubectl delete pods -l app=api --wait=false
      - say: "`kubelab packet service/api --from pod/client` shows where the request ends."
      - say: "`kubectl exec deployment/api -- cat /etc/nginx/conf.d/default.conf` shows the port of the program. Compare it with `targetPort`."
    solution: |
      # The Service sends requests to port 80 of the pods.
      kubectl describe service api
      # This nginx listens on 8080.
      kubectl exec deployment/api -- grep listen /etc/nginx/conf.d/default.conf
      kubectl edit service api <<'DIFF'
       - port: 80
         protocol: TCP
      -  targetPort: 80
      +  targetPort: 8080
      DIFF
    explanation: The Service now passes port 80 on to port 8080 of the pods.
    trace: { object: service/api }
review:
  - The program listens on 8080, and `targetPort` was 80.
  - The rules of kube-proxy sent each connection to port 80 of a pod.
  - Nothing listened there, so the pod refused it.
