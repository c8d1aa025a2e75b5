# The Prometheus operator: runs a StatefulSet for each Prometheus and Alertmanager, and reports whether it is available.
image: quay.io/prometheus-operator/prometheus-operator
aliases: [quay.io/coreos/prometheus-operator, ghcr.io/prometheus-operator/prometheus-operator]
sizeMB: 20
healthPorts: [8080]
healthPaths:
  - { port: 8080, paths: [/healthz, /metrics] }
startTime: 300ms
memory: 20Mi
contents: busybox
executables: [/bin/operator]
user: "65534:65534"
operator:
  name: prometheus-operator
  simulated: Prometheus and Alertmanager run as pods, but collect no metrics and send no alerts. Monitors and rules are only stored.
  data:
    Prometheus: { port: 9090, image: "quay.io/prometheus/prometheus:v3.8.0" }
    Alertmanager: { port: 9093, image: "quay.io/prometheus/alertmanager:v0.28.1" }
  rules:
    - for: [monitoring.coreos.com/v1/Prometheus, monitoring.coreos.com/v1/Alertmanager]
      steps:
        - if: has(self.metadata.deletionTimestamp)
          stop: true
        - let:
            program: ${self.kind.lowerAscii()}
            name: ${program}-${self.metadata.name}
            usual: ${data[self.kind]}
            replicas: ${self.spec.?replicas.orValue(1)}
            port: ${self.spec.?portName.orValue('web')}
            service: ${self.spec.?serviceName.orValue(program + '-operated')}
            claim: ${self.spec.?storage.volumeClaimTemplate}
            volume: ${claim.?metadata.name.orValue(name + '-db')}
            labels: >-
              ${{'app.kubernetes.io/name': program, 'app.kubernetes.io/instance': self.metadata.name,
              'app.kubernetes.io/managed-by': 'prometheus-operator', program: self.metadata.name}}
        - if: self.kind == 'Prometheus'
          let:
            labels: "${merge(labels, {'operator.prometheus.io/name': self.metadata.name, 'operator.prometheus.io/shard': '0'})}"
        - if: "!self.spec.?paused.orValue(false)"
          steps:
            - if: "!has(self.spec.serviceName)"
              create:
                apiVersion: v1
                kind: Service
                metadata: { name: "${service}", labels: { app.kubernetes.io/managed-by: prometheus-operator } }
                spec:
                  clusterIP: None
                  selector: { app.kubernetes.io/name: "${program}" }
                  ports: [{ name: "${port}", port: "${usual.port}", targetPort: "${port}" }]
              owned: true
            - apply:
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: { name: "${name}", labels: "${merge(self.metadata.?labels.orValue({}), labels)}" }
                spec:
                  replicas: ${replicas}
                  serviceName: ${service}
                  podManagementPolicy: Parallel
                  selector: { matchLabels: "${labels}" }
                  volumeClaimTemplates: >-
                    ${optional.ofNonZeroValue(claim == null ? [] : [{'metadata': {'name': volume}, 'spec': merge({'accessModes': ['ReadWriteOnce']}, claim.spec)}])}
                  template:
                    metadata:
                      labels: ${merge(self.spec.?podMetadata.labels.orValue({}), labels)}
                      annotations: "${merge(self.spec.?podMetadata.annotations.orValue({}), {'kubectl.kubernetes.io/default-container': program})}"
                    spec:
                      serviceAccountName: ${self.spec.?serviceAccountName}
                      securityContext: ${self.spec.?securityContext}
                      nodeSelector: ${self.spec.?nodeSelector}
                      affinity: ${self.spec.?affinity}
                      tolerations: ${self.spec.?tolerations}
                      priorityClassName: ${self.spec.?priorityClassName}
                      volumes: "${optional.ofNonZeroValue(claim == null ? [{'name': volume, 'emptyDir': {}}] : [])}"
                      containers:
                        - name: ${program}
                          image: "${self.spec.?image.orValue(has(self.spec.version) ? usual.image.split(':')[0] + ':' + self.spec.version : usual.image)}"
                          ports: [{ name: "${port}", containerPort: "${usual.port}" }]
                          resources: ${self.spec.?resources}
                          readinessProbe: { httpGet: { path: /-/ready, port: "${port}" }, periodSeconds: 5 }
                          volumeMounts: [{ name: "${volume}", mountPath: "/${program}" }]
                        - name: config-reloader
                          image: ${pod.option('prometheus-config-reloader', 'quay.io/prometheus-operator/prometheus-config-reloader:v0.86.0')}
                          ports: [{ name: reloader-web, containerPort: 8080 }]
              owned: true
              errors: problems
        - let:
            state: ${cluster.get('apps/v1', 'StatefulSet', self.metadata.namespace, name).?status.orValue({})}
            ready: ${state.?readyReplicas.orValue(0)}
          status:
            paused: ${self.spec.?paused.orValue(false)}
            replicas: ${state.?replicas.orValue(0)}
            updatedReplicas: ${state.?updatedReplicas.orValue(0)}
            availableReplicas: ${ready}
            unavailableReplicas: ${state.?replicas.orValue(0) - ready}
            selector: ${program}=${self.metadata.name}
          condition:
            type: Available
            status: "${ready >= replicas ? 'True' : ready > 0 ? 'Degraded' : 'False'}"
            reason: "${ready >= replicas ? '' : ready > 0 ? 'SomePodsNotReady' : 'NoPodReady'}"
            observedGeneration: ${self.metadata.generation}
        - condition:
            type: Reconciled
            status: ${size(problems) == 0}
            reason: "${size(problems) == 0 ? '' : 'ReconciliationFailed'}"
            message: ${problems.join('; ')}
            observedGeneration: ${self.metadata.generation}
        - if: size(problems) > 0
          again: 30s
