kind: drill
title: The claim ignores its volume
chapter: Storage
exams: [CKA]
summary: A free volume and a waiting claim do not find each other.
lesson: persistent-volumes
docs:
  title: Persistent Volumes
  url: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
minutes: 8
picture: application
cluster: { kubernetes: latest, preset: kubeadm }
start: |
  kubectl apply -f claim.yaml
  kubectl apply -f setup/
tasks:
  - title: The claim ignores its volume
    open: claim.yaml
    text: |
      The administrator has prepared the PersistentVolume `archive`, and it must not change. The claim in `claim.yaml` does not get it, so the Deployment `archive` waits.

      Get this claim bound to the volume, so that the Deployment runs with it.
    goals:
      - title: The claim is bound to the volume archive
        points: 3
        object: pvc/archive
        has: { spec: { volumeName: archive }, status: { phase: Bound } }
      - title: archive runs with it
        points: 2
        all:
          - object: deployment/archive
            has: { spec: { replicas: 1 }, status: { readyReplicas: 1, updatedReplicas: 1, replicas: 1 } }
            where: object.status.observedGeneration == object.metadata.generation
          - object: deployment/archive
            where: >-
              object.spec.template.spec.volumes.exists(v, v.persistentVolumeClaim.claimName == 'archive' && !has(v.persistentVolumeClaim.readOnly) &&
              object.spec.template.spec.containers[0].volumeMounts.exists(m, m.name == v.name && m.mountPath in ['/data', '/data/'] && !has(m.readOnly)))
            wanted: a writable mount of the claim at /data
      - title: The volume is unchanged
        points: 0
        always:
          object: pv/archive
          has:
            {
              spec:
                {
                  capacity: { storage: 5Gi },
                  storageClassName: manual,
                  persistentVolumeReclaimPolicy: Retain,
                  hostPath: { path: /srv/archive },
                },
            }
          where: object.spec.accessModes == ['ReadWriteOnce']
          wanted: the volume as it was, with 5Gi, ReadWriteOnce, Retain and the class manual
    hints:
      - when:
          not:
            object: pv/archive
            has: { spec: { capacity: { storage: 5Gi } } }
            where: object.spec.accessModes == ['ReadWriteOnce']
        say: A volume describes a real disk, which does not grow when you edit it. Click **Undo**, and change the claim.
        mistake: kubectl patch pv archive -p '{"spec":{"capacity":{"storage":"10Gi"}}}'
      - when: { object: deployment/archive, has: { spec: { template: { spec: { volumes: [{ emptyDir: {} }] } } } } }
        say: The pod runs now, but an `emptyDir` is deleted with its pod. Click **Undo**, and repair the claim.
        mistake: |
          kubectl patch deployment archive --type=json -p '[{"op":"replace","path":"/spec/template/spec/volumes/0","value":{"name":"data","emptyDir":{}}}]'
      - when:
          all:
            - { object: pvc/archive, has: { spec: { accessModes: [ReadWriteMany] }, status: { phase: Pending } } }
            - not:
                object: pvc/archive
                has: { spec: { resources: { requests: { storage: 10Gi } } }, status: { phase: Pending } }
        say: The size fits now. The volume must also offer the access mode that the claim asks for.
        mistake: |
          kubectl delete pvc archive
          sed -i 's/10Gi/5Gi/' claim.yaml
          kubectl apply -f claim.yaml
      - when:
          object: pvc/archive
          has:
            spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
            status: { phase: Pending }
        say: The access mode fits now. The claim still asks for more space than the volume has.
        mistake: |
          kubectl delete pvc archive
          sed -i 's/Many/Once/' claim.yaml
          kubectl apply -f claim.yaml
      - when:
          any:
            - { requested: patch, resource: pvc, code: 422 }
            - { requested: update, resource: pvc, code: 422 }
        say: This field of a claim cannot change. The claim has no data yet, so delete it and create it again.
        mistake: kubectl patch pvc archive -p '{"spec":{"accessModes":["ReadWriteOnce"]}}'
      - say: "Compare `kubectl get pv` with the claim: class, size and access modes."
      - say: Two things differ. Delete the claim, correct the file, and apply it.
    solution: |
      # The volume has the right class, but offers only 5Gi and ReadWriteOnce (RWO).
      kubectl get pv archive
      vi claim.yaml <<'DIFF'
       accessModes:
      -  - ReadWriteMany
      +  - ReadWriteOnce
       resources:
         requests:
      -    storage: 10Gi
      +    storage: 5Gi
      DIFF
      # These fields of a pending claim cannot change, so replace it.
      kubectl delete pvc archive
      kubectl apply -f claim.yaml
    explanation: A claim is bound to a volume of its class that is large enough and has its access modes.
    trace: { object: pvc/archive }
review:
  - The claim asked for 10Gi and `ReadWriteMany`.
  - The volume has 5Gi and `ReadWriteOnce`.
  - The binder found no fitting volume, so claim and pod stayed Pending.
