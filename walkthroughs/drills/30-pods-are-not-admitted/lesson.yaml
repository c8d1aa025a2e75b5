kind: drill
title: It runs everywhere but here
chapter: Configuration and security
exams: [CKAD]
summary: A Deployment gets no pods in one namespace.
lesson: admission
docs:
  title: Pod Security Standards
  url: https://kubernetes.io/docs/concepts/security/pod-security-standards/
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: It runs everywhere but here
    text: |
      The Deployment `audit` worked in `default`. In the namespace `secure` it gets no pods.

      Make it run there. The rules of the namespace must stay in force the whole time.
    goals:
      - title: A pod of audit is admitted
        points: 3
        object: pods
        labels: app=audit
        namespace: secure
      - title: audit stays ready
        points: 2
        holds:
          object: deployment/audit
          has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
          where: object.status.observedGeneration == object.metadata.generation
          namespace: secure
        for: 5s
      - title: The rules are unchanged
        points: 0
        always:
          object: namespace/secure
          labels: pod-security.kubernetes.io/enforce=restricted
          where: object.metadata.labels.all(key, !key.endsWith('/enforce-version') || object.metadata.labels[key] == 'latest')
          wanted: the level restricted in its latest version
    hints:
      - when: { not: { object: namespace/secure, labels: pod-security.kubernetes.io/enforce=restricted } }
        say: You lowered the level for every pod of the namespace. Click **Undo**, and change the Deployment.
        mistake: kubectl label namespace secure pod-security.kubernetes.io/enforce=baseline --overwrite
      - when:
          object: pods
          labels: app=audit
          namespace: secure
          has: { status: { containerStatuses: [{ state: { waiting: { reason: CreateContainerConfigError } } }] } }
        say: The pod is admitted, but its image runs as root. Choose another user with `runAsUser`.
        mistake: |
          kubectl patch deployment audit -n secure --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext","value":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"runAsNonRoot":true,"seccompProfile":{"type":"RuntimeDefault"}}}]'
      - when:
          all:
            - all:
                - object: deployment/audit
                  namespace: secure
                  where: has(object.spec.template.spec.containers[0].securityContext)
                - object: replicasets
                  namespace: secure
                  has: { spec: { template: { spec: { containers: [{ securityContext: {} }] } } } }
                  where: object.spec.replicas > 0 && object.status.conditions.exists(c, c.message.contains('capabilities'))
            - { object: pods, labels: app=audit, namespace: secure, count: 0 }
        say: That was one of several rules. The container must also drop `ALL` capabilities.
        mistake: |
          kubectl patch deployment audit -n secure --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext","value":{"allowPrivilegeEscalation":false,"runAsNonRoot":true,"runAsUser":1000,"seccompProfile":{"type":"RuntimeDefault"}}}]'
      - when:
          all:
            - all:
                - object: deployment/audit
                  namespace: secure
                  where: has(object.spec.template.spec.containers[0].securityContext)
                - object: replicasets
                  namespace: secure
                  has: { spec: { template: { spec: { containers: [{ securityContext: {} }] } } } }
                  where: object.spec.replicas > 0 && object.status.conditions.exists(c, c.message.contains('seccompProfile'))
            - { object: pods, labels: app=audit, namespace: secure, count: 0 }
        say: It also needs a `seccompProfile` of the type `RuntimeDefault`.
        mistake: |
          kubectl patch deployment audit -n secure --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/securityContext","value":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"runAsNonRoot":true,"runAsUser":1000}}]'
      - when:
          object: deployment/audit
          namespace: secure
          where: has(object.spec.template.metadata.annotations)
        say: The new ReplicaSet fails in the same way. Its events list what the pods lack.
        mistake: kubectl rollout restart deployment audit -n secure
      - say: "`kubectl describe rs -n secure --show-events` lists each violated rule."
      - say: The `securityContext` of the container needs `allowPrivilegeEscalation`, `capabilities`, `runAsNonRoot`, `runAsUser` and `seccompProfile`.
    solution: |
      # The pods violate the level "restricted". The event lists four settings that they lack.
      kubectl events -n secure --types=Warning
      # busybox runs as root by default, so runAsNonRoot also needs another user.
      kubectl edit deployment audit -n secure <<'DIFF'
       image: busybox:1.37
      +securityContext:
      +  allowPrivilegeEscalation: false
      +  capabilities:
      +    drop: [ALL]
      +  runAsNonRoot: true
      +  runAsUser: 1000
      +  seccompProfile:
      +    type: RuntimeDefault
      DIFF
    explanation: The pod now gives up everything that the level `restricted` forbids.
    trace: { object: deployment/audit, namespace: secure }
review:
  - The namespace enforces the level `restricted`, and the pod had no security context.
  - The plugin PodSecurity rejected each pod.
  - The Deployment itself was accepted, so the error is only in the events of its ReplicaSet.
