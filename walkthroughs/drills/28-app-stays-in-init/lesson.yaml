kind: drill
title: The app never gets past Init
chapter: Application design and deployment
exams: [CKAD]
summary: A pod waits before its first container.
lesson: sidecars
docs:
  title: Debug Init Containers
  url: https://kubernetes.io/docs/tasks/debug/debug-application/debug-init-containers/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The app never gets past Init
    text: |
      The pod of `app` shows `Init:0/1`, and stays there. Its database `db` runs.

      Make it start with that database. The Deployment `app` is correct, and must stay as it is.
    goals:
      - title: The database has the name that app expects
        points: 2
        any:
          - all:
              - { object: service/database }
              - object: endpointslices
                labels: kubernetes.io/service-name=database
                where: object.endpoints.exists(e, !has(e.targetRef) || e.targetRef.name.startsWith('db-'))
                wanted: the pod of db as the endpoint of the Service database
              - any:
                  - { reach: service/database, port: 6379, from: { object: node/node-1 } }
                  - { object: service/database, has: { spec: { clusterIP: None } } }
          - all:
              - { object: service/database, has: { spec: { type: ExternalName } } }
              - { object: pods, labels: app=app, condition: Initialized }
      - title: app is ready
        points: 3
        object: deployment/app
        has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: app is unchanged
        points: 0
        object: deployment/app
        has:
          spec:
            template:
              spec:
                hostAliases: null
                containers: [{ image: "nginx:1.27" }]
                initContainers:
                  - name: wait
                    command: ['until nc -z -w 2 database 6379; do echo "waiting for database:6379"; sleep 3; done']
    hints:
      - when:
          not: { object: deployment/app, has: { spec: { template: { spec: { initContainers: [{ name: wait }] } } } } }
        say: The app starts now, but without a database that it can find. Click **Undo**, and read the log of the init container.
        mistake: |
          kubectl patch deployment app --type=json -p '[{"op":"remove","path":"/spec/template/spec/initContainers"}]'
      - when: { all: [{ object: service/db }, { not: { object: service/database } }] }
        say: The Service has the name of its Deployment. The app calls another name, which `--name` sets.
        mistake: kubectl expose deployment db --port=6379
      - when: { object: service/database, has: { spec: { selector: { app: database } } } }
        say: This Service selects `app=database`, which no pod has. Delete it, and use `kubectl expose`.
        mistake: kubectl create service clusterip database --tcp=6379:6379
      - when: { object: service/database, where: "object.spec.ports.all(p, p.port != 6379)" }
        say: The name is right, but the app calls another port. The log names it.
        mistake: kubectl expose deployment db --name=database --port=80
      - when: { requested: delete, resource: pods }
        say: The new pod waits, too. Read the log of its init container, with `-c`.
        mistake: kubectl delete pods -l app=app --wait=false
      - say: "`kubectl logs deployment/app -c wait` shows what it waits for."
      - say: A Service gives pods a name. Run `kubectl get services`.
    solution: |
      # The init container waits for database:6379.
      kubectl logs deployment/app -c wait
      # No Service has that name.
      kubectl get services
      kubectl expose deployment db --name=database --port=6379
    explanation: The name resolves now. The init container ended, and the kubelet started the app.
    trace: { object: pods, labels: app=app }
review:
  - No Service had the name `database`.
  - The init container tried that name in a loop.
  - The containers of a pod start only after its init containers have succeeded.
