# KEDA's operator: creates the certificates of its other pods, and a HorizontalPodAutoscaler for each ScaledObject.
image: ghcr.io/kedacore/keda
sizeMB: 50
healthPorts: [8080, 8081]
healthPaths:
  - { port: 8080, paths: [/metrics] }
  - { port: 8081, paths: [/healthz, /readyz] }
startTime: 400ms
memory: 30Mi
contents: none
executables: [/keda]
user: "65532:65532"
operator:
  name: keda
  simulated: Only the triggers cpu and memory scale. Other triggers never become active, and ScaledJobs are only stored.
  rules:
    - unlessArguments: [--enable-cert-rotation=false]
      steps:
        - let:
            name: ${pod.option('cert-secret-name', 'kedaorg-certs')}
          create:
            apiVersion: v1
            kind: Secret
            metadata: { name: "${name}" }
            data: ${pod.newServingCertificate(['*.' + pod.getNamespace() + '.svc'], now)}
        - let:
            bundle: ${cluster.get('v1', 'Secret', pod.getNamespace(), name).data['ca.crt']}
            configuration: ${cluster.get('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', '', 'keda-admission')}
        - if: configuration != null
          update: "${merge(configuration, {'webhooks': configuration.webhooks.map(one, merge(one, {'clientConfig': {'caBundle': bundle}}))})}"
        - patch:
            apiVersion: apiregistration.k8s.io/v1
            kind: APIService
            metadata: { name: v1beta1.external.metrics.k8s.io }
            spec: { caBundle: "${bundle}" }
          errors: ignored

    - for: keda.sh/v1alpha1/ScaledObject
      steps:
        - let:
            target:
              apiVersion: ${self.spec.scaleTargetRef.?apiVersion.orValue('apps/v1')}
              kind: ${self.spec.scaleTargetRef.?kind.orValue('Deployment')}
              name: ${self.spec.scaleTargetRef.name}
            triggers: ${self.spec.triggers.filter(one, one.type in ['cpu', 'memory'])}
            name: ${self.spec.?advanced.horizontalPodAutoscalerConfig.name.orValue('keda-hpa-' + self.metadata.name)}
          status: { triggersTypes: "${self.spec.triggers.map(one, one.type).join(',')}" }
        - if: cluster.get(target.apiVersion, target.kind, self.metadata.namespace, target.name) == null
          condition:
            {
              type: Ready,
              status: false,
              reason: ScaledObjectCheckFailed,
              message: ScaledObject doesn't have correct scaleTargetRef specification,
            }
          stop: true
        - if: size(triggers) == 0
          condition: { type: Ready, status: false, reason: NotSimulated, message: kubelab simulates only the triggers cpu and memory }
          stop: true
        - apply:
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: { name: "${name}", labels: { scaledobject.keda.sh/name: "${self.metadata.name}" } }
            spec:
              scaleTargetRef: ${target}
              minReplicas: ${[self.spec.?minReplicaCount.orValue(1), 1].max()}
              maxReplicas: ${self.spec.?maxReplicaCount.orValue(100)}
              behavior: ${self.spec.?advanced.horizontalPodAutoscalerConfig.behavior}
              metrics: >-
                ${triggers.map(one, {'type': 'Resource', 'resource': {'name': one.type,
                'target': one.?metricType.or(one.metadata.?type).orValue('Utilization') == 'Utilization'
                ? dyn({'type': 'Utilization', 'averageUtilization': int(one.metadata.value)}) : {'type': 'AverageValue', 'averageValue': one.metadata.value}}})}
          owned: true
          status: { hpaName: "${name}", scaleTargetKind: "${target.apiVersion}.${target.kind}" }
          condition:
            { type: Ready, status: true, reason: ScaledObjectReady, message: ScaledObject is defined correctly and is ready for scaling }
        - condition: { type: Active, status: true, reason: ScalerActive, message: Scaling is performed because triggers are active }
