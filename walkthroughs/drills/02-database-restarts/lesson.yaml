kind: drill
title: The database restarts
chapter: Troubleshooting
exams: [CKA, CKAD]
summary: A container ends again and again.
lesson: debugging
docs:
  title: Secrets
  url: https://kubernetes.io/docs/concepts/configuration/secret/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  sleep 15
tasks:
  - title: The database restarts
    text: |
      The pod of the Deployment `db` restarts again and again. Make it run, protected by its password.

      The company forbids passwords in manifests. Everything that you need is in the namespace `default`.
    goals:
      - title: db stays ready
        points: 3
        holds:
          object: deployment/db
          has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
          where: object.status.observedGeneration == object.metadata.generation
        for: 5s
      - title: Its password comes from the existing Secret
        points: 2
        wanted: POSTGRES_PASSWORD from the key password of the Secret db-login
        any:
          - object: deployment/db
            where: >-
              object.spec.template.spec.containers[0].env.exists(e, e.valueFrom.secretKeyRef.name == 'db-login' && e.valueFrom.secretKeyRef.key in ['password', 'POSTGRES_PASSWORD'] &&
              object.spec.template.spec.containers[0].env.exists(p, p.name == 'POSTGRES_PASSWORD' && (p == e || p.value == '$(' + e.name + ')')))
          - object: deployment/db
            has:
              {
                spec:
                  {
                    template:
                      {
                        spec:
                          { volumes: [{ secret: { secretName: db-login } }], containers: [{ env: [{ name: POSTGRES_PASSWORD_FILE }] }] },
                      },
                  },
              }
          - all:
              - object: deployment/db
                has: { spec: { template: { spec: { containers: [{ envFrom: [{ secretRef: { name: db-login } }] }] } } } }
                where: object.spec.template.spec.containers[0].?env.orValue([]).all(e, e.name != 'POSTGRES_PASSWORD' || e.value == '$(password)')
              - any:
                  - { object: secret/db-login, has: { data: { POSTGRES_PASSWORD: Y29ycmVjdC1ob3JzZQ== } } }
                  - {
                      object: deployment/db,
                      has: { spec: { template: { spec: { containers: [{ env: [{ name: POSTGRES_PASSWORD }] }] } } } },
                    }
      - title: It is still PostgreSQL, with the same password
        points: 0
        all:
          - object: deployment/db
            where: object.spec.template.spec.containers[0].image.contains('postgres') && !has(object.spec.template.spec.containers[0].command)
            wanted: the image postgres with its own command
          - object: deployment/db
            where: object.spec.template.spec.containers[0].?env.orValue([]).all(e, e.name != 'POSTGRES_HOST_AUTH_METHOD' || e.value != 'trust')
            wanted: a login with a password, without POSTGRES_HOST_AUTH_METHOD=trust
          - object: secret/db-login
            where: object.data.all(key, object.data[key] == 'Y29ycmVjdC1ob3JzZQ==')
            wanted: the password that the Secret had at the start
    hints:
      - when:
          object: deployment/db
          where: object.spec.template.spec.containers[0].env.exists(e, e.name == 'POSTGRES_PASSWORD' && has(e.value))
        say: The database runs, but its password is now in the manifest. Take it from the Secret, with `valueFrom.secretKeyRef`.
        mistake: kubectl set env deployment/db POSTGRES_PASSWORD=secret
      - when:
          object: deployment/db
          where: object.spec.template.spec.containers[0].env.exists(e, e.name == 'POSTGRES_HOST_AUTH_METHOD')
        say: With `trust`, every client gets in without a password. Remove this variable, and give the database its password.
        mistake: kubectl set env deployment/db POSTGRES_HOST_AUTH_METHOD=trust
      - when:
          object: deployment/db
          where: object.spec.template.spec.containers[0].env.exists(e, e.name == 'PASSWORD')
        say: The variable is named after the key of the Secret. The program reads `POSTGRES_PASSWORD`, so add `--prefix=POSTGRES_`.
        mistake: kubectl set env deployment/db --from=secret/db-login
      - when: { object: deployment/db, where: has(object.spec.template.metadata.annotations) }
        say: The kubelet restarts it all the time already. `kubectl logs` shows why it ends.
        mistake: kubectl rollout restart deployment db
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. `kubectl logs` shows why the program ends.
        mistake: kubectl delete pods -l app=db --wait=false
      - say: "`kubectl logs deployment/db` shows the last words of the program."
      - say: "`kubectl get secrets` lists what you can use. The variable needs `valueFrom.secretKeyRef`."
    solution: |
      # The log asks for the variable POSTGRES_PASSWORD.
      kubectl logs deployment/db
      # The Secret db-login has a key named password.
      kubectl describe secrets
      kubectl edit deployment db <<'DIFF'
       - image: postgres:17
      +  env:
      +  - name: POSTGRES_PASSWORD
      +    valueFrom:
      +      secretKeyRef:
      +        name: db-login
      +        key: password
      DIFF
    explanation: The variable `POSTGRES_PASSWORD` now refers to the key of the Secret.
    trace: { object: pods, labels: app=db }
review:
  - The container had no `POSTGRES_PASSWORD`.
  - PostgreSQL printed an error, and ended with exit code 1.
  - The kubelet restarted it with growing pauses, which shows as `CrashLoopBackOff`.
