kind: drill
title: The wiki does not start
chapter: Storage
exams: [CKA, CKAD]
summary: A manifest from another cluster waits for ever.
lesson: volumes
docs:
  title: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
minutes: 6
cluster: { kubernetes: latest }
picture: application
start: |
  kubectl apply -f claim.yaml
  kubectl apply -f setup/
tasks:
  - title: The wiki does not start
    open: claim.yaml
    text: |
      The Deployment `wiki` was copied from another cluster, together with `claim.yaml`. Here its pod stays `Pending`.

      Make it run, with a disk at `/data` that outlives the pod.
    goals:
      - title: A claim has a disk
        points: 2
        object: pvc
        has: { status: { phase: Bound } }
      - title: wiki runs with it
        points: 3
        all:
          - object: deployment/wiki
            has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
            where: object.status.observedGeneration == object.metadata.generation
          - object: deployment/wiki
            where: >-
              object.spec.template.spec.volumes.exists(v, has(v.persistentVolumeClaim) && !has(v.persistentVolumeClaim.readOnly) &&
              object.spec.template.spec.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/data', '/data/'] && !has(m.readOnly)))
            wanted: a writable mount of the claim at /data
    hints:
      - when: { object: deployment/wiki, has: { spec: { template: { spec: { volumes: [{ emptyDir: {} }] } } } } }
        say: The pod runs now, but an `emptyDir` is deleted with its pod. Click **Undo**, and repair the claim.
        mistake: |
          kubectl patch deployment wiki --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
      - when: { object: pvc/wiki, where: object.spec.storageClassName == '' }
        say: An empty class means "no class", and needs a volume that you made by hand. Leave the field out, or name `standard`.
        mistake: |
          kubectl delete pvc wiki
          sed 's/fast-ssd/""/' claim.yaml | kubectl apply -f -
      - when: { not: { object: pvc/wiki } }
        say: The old claim is gone. Correct the class in `claim.yaml`, and apply it.
        mistake: kubectl delete pvc wiki
      - when:
          any:
            - { requested: patch, resource: pvc, code: 422 }
            - { requested: update, resource: pvc, code: 422 }
        say: This field of a claim cannot change. The claim has no data yet, so delete it and create it again.
        mistake: kubectl patch pvc wiki -p '{"spec":{"storageClassName":"standard"}}'
      - when: { requested: delete, resource: pods }
        say: The new pod waits for the same claim. Run `kubectl describe pvc wiki`.
        mistake: kubectl delete pods -l app=wiki --wait=false
      - say: The event of the pod points to its claim. `kubectl describe pvc wiki` has the next event.
      - say: Compare its class with `kubectl get storageclass`.
    solution: |
      # The pod waits for its claim, and the claim's class fast-ssd is not found.
      kubectl events --types=Warning
      # This cluster has the class standard.
      kubectl get storageclasses
      vi claim.yaml <<'DIFF'
      -storageClassName: fast-ssd
      +storageClassName: standard
      DIFF
      # The class of a claim cannot change. This claim has no data yet, so you can replace it.
      kubectl delete pvc wiki
      kubectl apply -f claim.yaml
    explanation: The new claim names a class that exists, so its driver created a disk.
    trace: { object: pods, labels: app=wiki }
review:
  - The claim named the class `fast-ssd`, which this cluster does not have.
  - No driver created a disk, so the claim stayed Pending.
  - The scheduler cannot place a pod whose claim has no way to get a volume.
