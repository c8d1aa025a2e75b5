# Argo Rollouts' controller: runs a ReplicaSet for the pod template of each Rollout.
image: quay.io/argoproj/argo-rollouts
sizeMB: 45
healthPorts: [8080, 8090]
healthPaths:
  - { port: 8080, paths: [/healthz] }
  - { port: 8090, paths: [/metrics] }
startTime: 400ms
memory: 25Mi
contents: none
executables: [/bin/rollouts-controller]
user: "999:999"
operator:
  name: argo-rollouts
  simulated: A new version replaces the old one as soon as all its pods are available. Steps, pauses, analysis and traffic routing are skipped.
  rules:
    - for: argoproj.io/v1alpha1/Rollout
      steps:
        - if: has(self.metadata.deletionTimestamp)
          stop: true
        - if: "!self.spec.?template.spec.containers.hasValue() || !has(self.spec.selector)"
          status:
            { phase: Degraded, message: "InvalidSpec: kubelab needs spec.selector and spec.template, and does not simulate workloadRef" }
          stop: true
        - let:
            version: ${hash(self.spec.template).substring(0, 10)}
            label: { rollouts-pod-template-hash: "${version}" }
            name: ${self.metadata.name}-${version}
            replicas: ${self.spec.?replicas.orValue(1)}
          apply:
            apiVersion: apps/v1
            kind: ReplicaSet
            metadata: { name: "${name}", labels: "${merge(self.spec.template.?metadata.labels.orValue({}), label)}" }
            spec:
              replicas: ${replicas}
              selector: "${merge(self.spec.selector, {'matchLabels': label})}"
              template: "${merge(self.spec.template, {'metadata': {'labels': label}})}"
          owned: true
        - let:
            own: >-
              ${cluster.list('apps/v1', 'ReplicaSet', self.metadata.namespace)
              .filter(one, one.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == self.metadata.uid))}
            state: ${cluster.get('apps/v1', 'ReplicaSet', self.metadata.namespace, name).?status.orValue({})}
            isDone: ${state.?availableReplicas.orValue(0) >= replicas}
        - each: "isDone ? own.filter(one, one.metadata.name != name) : []"
          patch: { apiVersion: apps/v1, kind: ReplicaSet, metadata: { name: "${item.metadata.name}" }, spec: { replicas: 0 } }
        - status:
            observedGeneration: ${string(self.metadata.generation)}
            currentPodHash: ${version}
            stableRS: "${isDone ? version : self.?status.stableRS.orValue('')}"
            phase: "${isDone ? 'Healthy' : 'Progressing'}"
            message: null
            replicas: ${own.map(one, one.status.replicas).sum()}
            updatedReplicas: ${state.?replicas.orValue(0)}
            readyReplicas: ${own.map(one, one.status.?readyReplicas.orValue(0)).sum()}
            availableReplicas: ${own.map(one, one.status.?availableReplicas.orValue(0)).sum()}
