kind: drill
title: The namespace does not go
chapter: Cluster configuration and access
exams: [CKA]
summary: A deleted namespace stays Terminating.
lesson: custom-resources
docs:
  title: Finalizers
  url: https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/
minutes: 6
cluster: { kubernetes: latest }
picture: cluster
start: |
  kubectl apply -f setup/
  kubectl delete namespace old --wait=false
  sleep 10
tasks:
  - title: The namespace does not go
    text: |
      The namespace `old` was deleted long ago, and is still `Terminating`. The backup tool that was used in it has been removed from the cluster.

      Finish the deletion, and leave nothing of it behind.
    goals:
      - title: Nothing is left in old
        points: 3
        not: { object: configmaps, namespace: old, where: has(object.metadata.deletionTimestamp) }
        wanted: a namespace without any object that waits for a finalizer
      - title: The namespace is gone
        points: 2
        not: { object: namespace/old, where: has(object.metadata.deletionTimestamp) }
        wanted: the deletion of the namespace to finish
    hints:
      - when:
          all:
            - { not: { object: namespace/old, where: has(object.metadata.deletionTimestamp) } }
            - { object: configmaps, namespace: old, where: has(object.metadata.deletionTimestamp) }
        say: The namespace is gone, but an object of it is still in etcd. Click **Undo**, and release that object.
        mistake: |
          kubectl get namespace old -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/old/finalize -f -
      - when: { requested: delete, resource: configmaps }
        say: That is the right object, but it is already marked for deletion. Look at its `metadata`.
        mistake: kubectl delete configmap settings -n old --force --wait=false
      - when: { requested: patch, resource: namespaces }
        say: The namespace waits for an object in it. Its conditions say for which kind.
        mistake: kubectl patch namespace old -p '{"metadata":{"finalizers":null}}'
      - when: { requested: delete, resource: namespaces }
        say: Deleting it again changes nothing, also with `--force`. Read its conditions with `kubectl describe`.
        mistake: kubectl delete namespace old --force --wait=false
      - when: { printed: No resources found in old }
        say: "`kubectl get all` lists only a few kinds. The conditions of the namespace name the one that is left."
        mistake: kubectl get all -n old
      - say: "`kubectl describe namespace old` says what is left."
      - say: An object stays until its `metadata.finalizers` are empty. The tool that would remove this one is gone.
    solution: |
      # The conditions say that a ConfigMap with a finalizer is left.
      kubectl describe namespace old
      kubectl get configmaps -n old
      # The tool that would remove this finalizer is gone, so remove it yourself.
      kubectl edit configmap settings -n old <<'DIFF'
      -finalizers:
      -- backup.example.com/archive
       name: settings
      DIFF
    explanation: Without its finalizer the ConfigMap went, and the namespace after it. Remove a finalizer only if its work is not needed.
    trace: { object: namespace/old }
review:
  - A ConfigMap had the finalizer of a tool that no longer runs.
  - So it was marked for deletion, and stayed.
  - A namespace goes only when it is empty.
