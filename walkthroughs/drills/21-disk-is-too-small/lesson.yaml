kind: drill
title: The disk is too small
chapter: Storage
exams: [CKA]
summary: A disk must grow, and keep its data.
lesson: persistent-volumes
docs:
  title: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
minutes: 5
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The disk is too small
    text: |
      The disk of `uploads` is almost full. Make it **5Gi**, and keep its data. A colleague tried it, and got an error.
    goals:
      - title: The claim asks for 5Gi
        points: 2
        object: pvc/uploads
        has: { spec: { resources: { requests: { storage: 5Gi } } } }
      - title: Its disk has 5Gi
        points: 3
        object: pvc/uploads
        has: { status: { capacity: { storage: 5Gi } } }
      - title: The data was never deleted
        points: 0
        always: { object: pvc/uploads, has: { status: { phase: Bound } } }
    hints:
      - when: { not: { always: { object: pvc/uploads, has: { status: { phase: Bound } } } } }
        say: With its claim, the data is deleted. Click **Undo**. A disk can grow in place.
        mistake: kubectl delete pvc uploads --wait=false
      - when:
          all:
            - { object: pv, has: { spec: { capacity: { storage: 5Gi } } } }
            - { object: pvc/uploads, has: { spec: { resources: { requests: { storage: 1Gi } } } } }
        say: The volume only describes the disk. Click **Undo**. The driver acts when the claim asks for more.
        mistake: kubectl patch $(kubectl get pv -o name) -p '{"spec":{"capacity":{"storage":"5Gi"}}}'
      - when:
          all:
            - { object: storageclass/archive, has: { allowVolumeExpansion: true } }
            - { object: pvc/uploads, has: { spec: { resources: { requests: { storage: 1Gi } } } } }
        say: The class allows it now. Next, ask for 5Gi in the claim.
        mistake: kubectl patch storageclass archive -p '{"allowVolumeExpansion":true}'
      - when:
          all:
            - { object: storageclass/archive, has: { allowVolumeExpansion: false } }
            - any:
                - { requested: patch, resource: pvc, code: 403 }
                - { requested: update, resource: pvc, code: 403 }
        say: That is the error of your colleague. Read its second half, and run `kubectl get storageclass`.
        mistake: kubectl patch pvc uploads -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
      - when: { requested: delete, resource: pods }
        say: The size belongs to the claim, and not to the pod.
        mistake: kubectl delete pods -l app=uploads --wait=false
      - say: The size is `spec.resources.requests.storage` of the claim.
      - say: "Its StorageClass needs `allowVolumeExpansion: true`."
    solution: |
      # The claim has the class archive, and that class does not allow volume expansion.
      kubectl get pvc,storageclasses
      kubectl edit storageclass archive <<'DIFF'
      +allowVolumeExpansion: true
       apiVersion: storage.k8s.io/v1
      DIFF
      # Now the claim may ask for more.
      kubectl edit pvc uploads <<'DIFF'
       requests:
      -  storage: 1Gi
      +  storage: 5Gi
      DIFF
    explanation: The driver enlarged the disk, and the kubelet its file system, while the pod ran.
    trace: { object: pvc/uploads }
review:
  - The class `archive` did not allow expansion.
  - So an admission plugin rejected each larger request.
