title: Let two containers with different users share files
items: [ckad/security, ckad/volumes]
lesson: security-contexts
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  group: 3001..3999
start: |
  kubectl create namespace <namespace>
text: |
  Create the Pod `<app>` in the namespace `<namespace>`. It has two containers of `busybox:1.36` that run `sleep 86400`.

  1. The container `writer` runs as the user `1001`, and `reader` as the user `1002`.
  2. Both mount the same `emptyDir` volume at `/shared`. In `reader`, it is read-only.
  3. The volume, and each new file in it, belongs to the group `<group>`.
goals:
  - title: Each container has its user
    points: 2
    all:
      - { containerOf: pod/<app>, namespace: <namespace>, name: writer, image: busybox:1.36, command: sleep 86400 }
      - run: kubectl -n <namespace> exec <app> -c writer -- id -u
        about: the user of the container writer
        is: 1001
      - { containerOf: pod/<app>, namespace: <namespace>, name: reader, image: busybox:1.36, command: sleep 86400 }
      - run: kubectl -n <namespace> exec <app> -c reader -- id -u
        about: the user of the container reader
        is: 1002
  - title: The volume is shared, and read-only for reader
    points: 1
    all:
      - { containerOf: pod/<app>, namespace: <namespace>, name: writer, mounts: { emptyDir: {} }, at: /shared, readOnly: false }
      - { containerOf: pod/<app>, namespace: <namespace>, name: reader, mounts: { emptyDir: {} }, at: /shared, readOnly: true }
      - object: pod/<app>
        namespace: <namespace>
        where: >-
          object.spec.volumes.exists(v, object.spec.containers.all(c, c.volumeMounts.exists(m, m.name == v.name &&
          m.mountPath.startsWith('/shared'))))
        wanted: the same volume at /shared in both containers
  - title: The volume belongs to the group
    points: 2
    run: kubectl -n <namespace> exec <app> -c writer -- stat -c %g /shared
    about: the group of /shared
    is: <group>
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    securityContext: { fsGroup: <group> }
    containers:
      - name: writer
        image: busybox:1.36
        command: [sleep, "86400"]
        securityContext: { runAsUser: 1001 }
        volumeMounts: [{ name: shared, mountPath: /shared }]
      - name: reader
        image: busybox:1.36
        command: [sleep, "86400"]
        securityContext: { runAsUser: 1002 }
        volumeMounts: [{ name: shared, mountPath: /shared, readOnly: true }]
    volumes: [{ name: shared, emptyDir: {} }]
  END
explanation: |
  `fsGroup` belongs to the pod. It sets the group of the volumes, and adds that group to every container.
