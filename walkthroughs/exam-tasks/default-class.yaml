title: Create a StorageClass, and make it the default
items: [cka/storage-classes]
lesson: persistent-volumes
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
install: [own-machines/local-path-storage.yaml]
start: |
  kubectl create namespace <namespace>
text: |
  1. Create the StorageClass `<colour>` with the provisioner of the existing class. Its volumes are bound only when a pod needs
     them, and are kept when their claims are deleted.
  2. Make it the only default class. The existing class must stay.
  3. Create the claim `<app>` in the namespace `<namespace>`: `1Gi`, `ReadWriteOnce`, of the new class. Mount it in the Pod `<app>`
     with the image `nginx:1.27`.
goals:
  - title: The class has these settings
    points: 2
    object: storageclass/<colour>
    has: { provisioner: rancher.io/local-path, volumeBindingMode: WaitForFirstConsumer, reclaimPolicy: Retain }
  - title: It is the only default
    points: 1
    all:
      - { unchanged: storageclass/local-path }
      - run: |
          kubectl get storageclasses -o json |
            jq -r '.items[].metadata | select(.annotations["storageclass.kubernetes.io/is-default-class"] == "true") | .name'
        about: the StorageClasses that are annotated as the default
        is: <colour>
  - title: The pod runs with a volume of the class
    points: 2
    all:
      - { containerOf: pod/<app>, namespace: <namespace>, image: nginx:1.27, mounts: { persistentVolumeClaim: { claimName: <app> } } }
      - object: pvc/<app>
        namespace: <namespace>
        has:
          spec: { storageClassName: <colour>, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
          status: { phase: Bound }
      - { object: pod/<app>, namespace: <namespace>, condition: Ready }
solution: |
  # The list shows the provisioner, and which class is the default.
  kubectl get storageclasses
  kubectl apply -f - <<'END'
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: <colour> }
  provisioner: rancher.io/local-path
  volumeBindingMode: WaitForFirstConsumer
  reclaimPolicy: Retain
  END
  kubectl annotate storageclass local-path storageclass.kubernetes.io/is-default-class-
  kubectl annotate storageclass <colour> storageclass.kubernetes.io/is-default-class=true
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <app> }
  spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  END
  kubectl -n <namespace> apply -f - <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: <app> }
  spec:
    containers:
      - name: web
        image: nginx:1.27
        volumeMounts: [{ name: data, mountPath: /data }]
    volumes: [{ name: data, persistentVolumeClaim: { claimName: <app> } }]
  END
explanation: |
  An annotation makes a class the default. With `WaitForFirstConsumer`, a claim stays pending until a pod uses it.
