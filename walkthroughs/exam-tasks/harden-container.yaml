title: Restrict a container with a security context
items: [ckad/security]
lesson: security-contexts
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  user: 1001..1999
  group: 2001..2999
start: |
  kubectl create namespace <namespace>
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <app>, labels: { app: <app> } }
  spec:
    replicas: 1
    selector: { matchLabels: { app: <app> } }
    template:
      metadata: { labels: { app: <app> } }
      spec:
        containers: [{ name: main, image: busybox:1.36, command: [sh, -c, "while date > /tmp/alive; do sleep 5; done"] }]
  END
text: |
  Restrict the container of the Deployment `<app>` in the namespace `<namespace>`:

  1. It runs as the user `<user>` and the group `<group>`, and cannot gain privileges.
  2. It has only the capability `NET_BIND_SERVICE`.
  3. Its root file system is read-only.

  The application must keep running, with its command.
goals:
  - title: The process has this user and group
    points: 2
    run: kubectl -n <namespace> exec deployment/<app> -- sh -c 'id -u; id -g'
    is: [<user>, <group>]
    about: the user and the group of the process
  - title: Privileges and capabilities are limited
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].securityContext.allowPrivilegeEscalation == false
        wanted: allowPrivilegeEscalation set to false
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].securityContext.capabilities.drop.exists(name, name.upperAscii() == 'ALL')
        wanted: capabilities that drop ALL
      - object: deployment/<app>
        namespace: <namespace>
        where: object.spec.template.spec.containers[0].securityContext.capabilities.add == ['NET_BIND_SERVICE']
        wanted: NET_BIND_SERVICE as the only added capability
  - title: It works with a read-only root
    points: 2
    all:
      - object: deployment/<app>
        namespace: <namespace>
        has: { spec: { template: { spec: { containers: [{ securityContext: { readOnlyRootFilesystem: true } }] } } } }
      - { unchanged: deployment/<app>, namespace: <namespace>, only: [command, args, image] }
      - run: kubectl -n <namespace> exec deployment/<app> -- test -s /tmp/alive
        about: the file /tmp/alive, which the application writes
        wanted: a writable volume at /tmp
        failed: The application cannot write /tmp/alive. With a read-only root, it needs a volume at /tmp.
      - { object: deployment/<app>, namespace: <namespace>, has: { status: { replicas: 1, updatedReplicas: 1, readyReplicas: 1 } } }
solution: |
  # The command writes to /tmp, so that folder needs a volume.
  kubectl -n <namespace> edit deployment <app> <<'DIFF'
   name: main
  +securityContext:
  +  runAsUser: <user>
  +  runAsGroup: <group>
  +  allowPrivilegeEscalation: false
  +  readOnlyRootFilesystem: true
  +  capabilities:
  +    drop: [ALL]
  +    add: [NET_BIND_SERVICE]
  +volumeMounts:
  +- { name: tmp, mountPath: /tmp }
  @@
   dnsPolicy: ClusterFirst
  +volumes:
  +- { name: tmp, emptyDir: {} }
  DIFF
explanation: |
  The application writes to `/tmp`, so a read-only root needs a volume there. Capabilities exist only in the security context of a
  container.
