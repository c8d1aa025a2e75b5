kind: drill
title: The notes get lost
chapter: Storage
exams: [CKAD]
summary: Data disappears with each new pod.
lesson: volumes
docs:
  title: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
minutes: 8
cluster: { kubernetes: latest }
picture: application
start: kubectl apply -f setup/
tasks:
  - title: The notes get lost
    text: |
      The Deployment `notes` keeps its data in `/data`. After each update, the data is gone.

      Make future data outlive the pod, on whichever node it runs. A colleague has begun the work.
    goals:
      - title: notes has a disk that outlives it
        points: 2
        all:
          - object: deployment/notes
            where: object.spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim))
            wanted: a volume with a persistentVolumeClaim
          - { object: pvc, has: { status: { phase: Bound } } }
          - object: pv
            has: { status: { phase: Bound } }
            where: "!has(object.spec.hostPath) && !has(object.spec.local)"
            wanted: a disk that is not tied to one node
      - title: It runs with that disk at /data
        points: 3
        all:
          - object: deployment/notes
            has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
            where: object.status.observedGeneration == object.metadata.generation
          - object: deployment/notes
            where: >-
              object.spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) && !has(v.persistentVolumeClaim.readOnly) &&
              object.spec.template.spec.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/data', '/data/'] && !has(m.readOnly)))
            wanted: a writable mount of the claim at /data
    hints:
      - when: { object: deployment/notes, has: { spec: { template: { spec: { volumes: [{ hostPath: {} }] } } } } }
        say: A `hostPath` stays on one node, and the next pod may run on another. Use a claim.
        mistake: |
          kubectl patch deployment notes --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","hostPath":{"path":"/srv/notes"}}}]'
      - when:
          all:
            - object: deployment/notes
              has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: notes } }] } } } }
            - { not: { object: pvc/notes } }
        say: No claim has that name. Run `kubectl get pvc`.
        mistake: |
          kubectl patch deployment notes --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","persistentVolumeClaim":{"claimName":"notes"}}}]'
      - when:
          all:
            - object: deployment/notes
              has: { spec: { template: { spec: { volumes: [{ persistentVolumeClaim: { claimName: notes-data } }] } } } }
            - object: deployment/notes
              has: { spec: { template: { spec: { volumes: [{ name: data, emptyDir: {} }] } } } }
        say: The pod has the claim now, but `/data` is still the volume `data`. Put the claim into that volume.
        mistake: |
          kubectl patch deployment notes --type=json -p '[{"op":"add","path":"/spec/template/spec/volumes/-","value":{"name":"disk","persistentVolumeClaim":{"claimName":"notes-data"}}}]'
      - when: { not: { object: pvc } }
        say: That claim was fine. It is Pending only until a pod uses it. Click **Undo**.
        mistake: kubectl delete pvc notes-data
      - when: { object: deployment/notes, where: object.spec.replicas > 1 }
        say: Each pod has its own empty folder, so more pods do not help. Scale back to 1, and look at `volumes`.
        mistake: kubectl scale deployment notes --replicas=2
      - say: Look at `volumes` in the Deployment, and run `kubectl get pvc`.
      - say: Replace `emptyDir` with `persistentVolumeClaim` and its `claimName`.
    solution: |
      # /data is an EmptyDir, which is deleted with its pod.
      kubectl describe deployment notes
      # The claim notes-data exists. It is Pending only because no pod uses it yet.
      kubectl describe pvc
      kubectl edit deployment notes <<'DIFF'
       volumes:
      -- emptyDir: {}
      +- persistentVolumeClaim:
      +    claimName: notes-data
         name: data
      DIFF
    explanation: The claim got its disk when the first pod needed it. Each later pod mounts the same disk.
    trace: { object: pods, labels: app=notes }
review:
  - "`/data` was an `emptyDir`."
  - Such a volume is created and deleted with its pod.
  - Each update replaces the pod.
