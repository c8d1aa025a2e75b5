title: Use a disk of one node as a volume
items: [cka/volume-settings, cka/storage-classes]
lesson: persistent-volumes
minutes: 8
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  token: token
  node: [node-1, node-2]
start: |
  kubectl create namespace <namespace>
  ssh <node> 'mkdir -p /mnt/<colour> && echo <token> > /mnt/<colour>/index.html'
text: |
  The folder `/mnt/<colour>` exists only on `<node>`.

  1. Create the StorageClass `local-disk`. It provisions nothing, and binds a claim when a pod needs it.
  2. Create the PersistentVolume `<colour>` of the type `local` for that folder, with this class, `1Gi` and `ReadWriteOnce`.
  3. In the namespace `<namespace>`, create the claim `<app>` for it. The Pod `<app>` with the image `nginx:1.27` mounts the claim
     at `/usr/share/nginx/html`.
goals:
  - title: The class waits for a pod
    points: 1
    object: storageclass/local-disk
    has: { provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer }
  - title: The local volume is bound
    points: 2
    all:
      - object: pv/<colour>
        has:
          spec:
            local: { path: /mnt/<colour> }
            storageClassName: local-disk
            claimRef: { name: <app> }
            capacity: { storage: 1Gi }
            accessModes: [ReadWriteOnce]
          status: { phase: Bound }
        where: size(object.spec.accessModes) == 1
        wanted: only the access mode ReadWriteOnce
      - run: |
          kubectl get nodes -o name -l "$(kubectl get pv <colour> -o json |
            jq -r '.spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions // [{ key: "kubernetes.io/hostname", operator: "In", values: ["<node>"] }] |
              map(if .values then "\(.key) \(.operator | ascii_downcase) (\(.values | join(",")))" else .key end) | join(",")')"
        about: the nodes that the volume's node affinity allows
        is: <node>
        ignore: ^node/
  - title: The pod serves the folder
    points: 2
    all:
      - containerOf: pod/<app>
        namespace: <namespace>
        image: nginx:1.27
        mounts: { persistentVolumeClaim: { claimName: <app> } }
        at: /usr/share/nginx/html
      - { request: http://localhost, from: pod/<app>, namespace: <namespace>, is: <token> }
solution: |
  kubectl apply -f - <<'END'
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: local-disk }
  provisioner: kubernetes.io/no-provisioner
  volumeBindingMode: WaitForFirstConsumer
  END
  kubectl apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <colour> }
  spec:
    storageClassName: local-disk
    capacity: { storage: 1Gi }
    accessModes: [ReadWriteOnce]
    local: { path: /mnt/<colour> }
    nodeAffinity:
      required:
        nodeSelectorTerms:
          - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [<node>] }]
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app> }
  spec: { storageClassName: local-disk, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    containers:
      - name: web
        image: nginx:1.27
        volumeMounts: [{ name: pages, mountPath: /usr/share/nginx/html }]
    volumes: [{ name: pages, persistentVolumeClaim: { claimName: <app> } }]
  END
explanation: |
  A local volume needs a node affinity. The scheduler follows it, so the pod needs no selector of its own.
