kind: drill
title: The hardened app crashes
chapter: Configuration and security
exams: [CKAD]
summary: Since a security review, a container ends at its start.
lesson: security-contexts
docs:
  title: Configure a Security Context for a Pod or Container
  url: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f setup/
  sleep 10
tasks:
  - title: The hardened app crashes
    text: |
      Since a security review, `thumbs` crashes at its start. Make it run.

      Its command and its security settings must stay, and it must not use files of the node.
    goals:
      - title: thumbs has a place for its temporary files
        points: 2
        object: deployment/thumbs
        where: object.spec.template.spec.volumes.all(v, !has(v.hostPath)) && object.spec.template.spec.containers[0].volumeMounts.exists(m, m.mountPath in ['/tmp', '/tmp/'])
        wanted: a volume at /tmp, and no hostPath
      - title: It stays ready
        points: 3
        holds:
          object: deployment/thumbs
          has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
          where: object.status.observedGeneration == object.metadata.generation
        for: 5s
      - title: Its command and its security settings are unchanged
        points: 0
        all:
          - object: deployment/thumbs
            has:
              {
                spec:
                  {
                    template:
                      {
                        spec:
                          {
                            containers:
                              [{ securityContext: { readOnlyRootFilesystem: true, privileged: false, capabilities: { add: null } } }],
                          },
                      },
                  },
              }
            where: >-
              object.spec.template.spec.containers.all(c, has(c.securityContext.runAsUser) ? c.securityContext.runAsUser == 1000 : object.spec.template.spec.securityContext.runAsUser == 1000)
            wanted: a read-only root file system, the user 1000, and no added privileges
          - object: deployment/thumbs
            has: { spec: { template: { spec: { containers: [{ command: ["echo started > /tmp/thumbs.pid && sleep infinity"] }] } } } }
    hints:
      - when:
          not:
            object: deployment/thumbs
            has: { spec: { template: { spec: { containers: [{ securityContext: { readOnlyRootFilesystem: true } }] } } } }
        say: Now an intruder could change every file again. Click **Undo**, and make only one folder writable.
        mistake: |
          kubectl patch deployment thumbs --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/securityContext/readOnlyRootFilesystem","value":false}]'
      - when:
          object: deployment/thumbs
          where: object.spec.template.spec.containers[0].securityContext.runAsUser == 0
        say: Even root cannot write to a read-only file system. Click **Undo**.
        mistake: |
          kubectl patch deployment thumbs --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/securityContext/runAsUser","value":0}]'
      - when: { object: deployment/thumbs, has: { spec: { template: { spec: { volumes: [{ hostPath: {} }] } } } } }
        say: A `hostPath` opens files of the node to the pod. Use an `emptyDir`.
        mistake: |
          kubectl patch deployment thumbs -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","hostPath":{"path":"/tmp"}}],"containers":[{"name":"thumbs","volumeMounts":[{"name":"tmp","mountPath":"/tmp"}]}]}}}}'
      - when:
          all:
            - { object: deployment/thumbs, has: { spec: { template: { spec: { volumes: [{ emptyDir: {} }] } } } } }
            - not:
                object: deployment/thumbs
                has: { spec: { template: { spec: { containers: [{ volumeMounts: [{ mountPath: /tmp }] }] } } } }
        say: The pod has a volume now. The container must also mount it, at the folder that the log names.
        mistake: |
          kubectl patch deployment thumbs -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tmp","emptyDir":{}}],"containers":[{"name":"thumbs"}]}}}}'
      - when: { requested: delete, resource: pods }
        say: New pods come from the same template, so they have the same fault. Read the log.
        mistake: kubectl delete pods -l app=thumbs --wait=false
      - say: The log names the file that the program cannot create.
      - say: A volume is writable even if the root file system is not.
    solution: |
      # The program cannot create /tmp/thumbs.pid, because the file system is read-only.
      kubectl logs deployment/thumbs
      # A volume makes that one folder writable.
      kubectl edit deployment thumbs <<'DIFF'
      +volumes:
      +- name: tmp
      +  emptyDir: {}
       containers:
      @@
         image: busybox:1.37
      +  volumeMounts:
      +  - name: tmp
      +    mountPath: /tmp
      DIFF
    explanation: An `emptyDir` makes that one folder writable, and all other files stay protected.
    trace: { object: pods, labels: app=thumbs }
review:
  - "`readOnlyRootFilesystem` made every folder of the image read-only."
  - The program could not write its file in `/tmp`, and ended with an error.
