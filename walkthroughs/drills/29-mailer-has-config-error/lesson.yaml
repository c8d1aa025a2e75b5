kind: drill
title: The mailer cannot be created
chapter: Configuration and security
exams: [CKAD]
summary: A container fails before its program starts.
lesson: configmaps-and-secrets
docs:
  title: ConfigMaps
  url: https://kubernetes.io/docs/concepts/configuration/configmap/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The mailer cannot be created
    text: |
      The pod of `mailer` does not start, and has no log. Make it run. It must keep reading the name of its mail server from its ConfigMap.
    goals:
      - title: mailer is ready
        points: 2
        object: deployment/mailer
        has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
        where: object.status.observedGeneration == object.metadata.generation
      - title: It has the mail server from the ConfigMap
        points: 3
        all:
          - { logs: pods, labels: app=mailer, matches: 'through mail\.example\.com$' }
          - object: deployment/mailer
            where: >-
              object.spec.template.spec.containers.exists(c, !c.command.exists(word, word.contains('mail.example.com')) &&
              c.?env.orValue([]).all(e, e.?value.orValue('') != 'mail.example.com') &&
              (c.env.exists(e, e.valueFrom.configMapKeyRef.name == 'mailer') || c.envFrom.exists(e, e.configMapRef.name == 'mailer')))
            wanted: a reference to the ConfigMap mailer, and no copy of its value
    hints:
      - when:
          all:
            - object: deployment/mailer
              has:
                spec:
                  template: { spec: { containers: [{ env: [{ valueFrom: { configMapKeyRef: { optional: true } } }] }] } }
            - { logs: pods, labels: app=mailer, matches: through *$ }
        say: "`optional` hides the fault: the mailer runs without a server. Name the key that exists."
        mistake: |
          kubectl patch deployment mailer --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/env/0/valueFrom/configMapKeyRef/optional","value":true}]'
      - when: { object: deployment/mailer, where: "has(object.spec.template.spec.containers[0].env[0].value)" }
        say: The value is in the Deployment now, so a change of the ConfigMap would not reach it. Click **Undo**.
        mistake: kubectl set env deployment/mailer SMTP_HOST=mail.example.com
      - when: { not: { object: configmap/mailer } }
        say: The ConfigMap had the value that you need. Click **Undo**.
        mistake: kubectl delete configmap mailer
      - when: { object: deployment/mailer, where: has(object.spec.template.metadata.annotations) }
        say: New pods come from the same template, so they have the same fault. Read their events.
        mistake: kubectl rollout restart deployment mailer
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read their events.
        mistake: kubectl delete pods -l app=mailer --wait=false
      - say: The events of the pod name what is missing.
      - say: Compare the key with `kubectl describe configmap mailer`. Keys are case-sensitive.
    solution: |
      # The kubelet cannot find the key SMTP_HOST in the ConfigMap.
      kubectl events --types=Warning
      # The key is smtp_host, in lower case.
      kubectl describe configmap mailer
      kubectl edit deployment mailer <<'DIFF'
       configMapKeyRef:
      -  key: SMTP_HOST
      +  key: smtp_host
      DIFF
    explanation: The variable refers to a key that exists, so the kubelet could build the environment.
    trace: { object: pods, labels: app=mailer }
review:
  - The variable named the key `SMTP_HOST`, and the ConfigMap has `smtp_host`.
  - The kubelet could not build the environment, and reported `CreateContainerConfigError`.
  - No container was created, so there was no log.
