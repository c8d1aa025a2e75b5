title: Give a pod a volume in memory, and facts about itself
items: [ckad/volumes, cka/volume-settings]
lesson: files-in-pods
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  size: [32Mi, 64Mi, 128Mi]
start: |
  kubectl create namespace <namespace>
text: |
  Create the Pod `<app>` in the namespace `<namespace>`, with the label `tier=<colour>` and the image `nginx:1.27`.

  1. `/cache` is an empty volume in memory, limited to `<size>`.
  2. The file `/etc/pod/labels` has the pod's labels, and follows their changes.
  3. The environment variable `NODE` has the name of the pod's node, wherever the pod runs.
goals:
  - title: /cache is in memory
    points: 2
    containerOf: pod/<app>
    namespace: <namespace>
    mounts: { emptyDir: { medium: Memory, sizeLimit: <size> } }
    at: /cache
  - title: The file has the labels, and follows them
    points: 2
    all:
      - run: kubectl -n <namespace> exec <app> -- cat /etc/pod/labels
        contains: tier="<colour>"
        about: the file /etc/pod/labels in the pod
      - any:
          - containerOf: pod/<app>
            namespace: <namespace>
            mounts: { downwardAPI: { items: [{ fieldRef: { fieldPath: metadata.labels } }] } }
          - containerOf: pod/<app>
            namespace: <namespace>
            mounts: { projected: { sources: [{ downwardAPI: { items: [{ fieldRef: { fieldPath: metadata.labels } }] } }] } }
      - object: pod/<app>
        namespace: <namespace>
        where: >-
          !object.spec.containers[0].volumeMounts.exists(m, m.mountPath.startsWith('/etc/pod') && (has(m.subPath) ||
          has(m.subPathExpr)))
        wanted: a mount at /etc/pod without subPath, because a subPath file never changes
  - title: The variable has the node
    points: 1
    object: pod/<app>
    namespace: <namespace>
    has: { spec: { containers: [{ image: nginx:1.27, env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }] }] } }
solution: |
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app>, labels: { tier: <colour> } }
  spec:
    containers:
      - name: main
        image: nginx:1.27
        env: [{ name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }]
        volumeMounts: [{ name: cache, mountPath: /cache }, { name: pod, mountPath: /etc/pod }]
    volumes:
      - { name: cache, emptyDir: { medium: Memory, sizeLimit: <size> } }
      - { name: pod, downwardAPI: { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] } }
  END
explanation: |
  The downward API gives a container facts about its pod. Files follow changes; variables keep the value from the start.
