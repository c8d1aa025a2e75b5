# OPA Gatekeeper. It creates the certificate of its webhook, for which a Job of its chart waits.
image: openpolicyagent/gatekeeper
sizeMB: 35
healthPorts: [8888, 9090]
healthPaths:
  - { port: 8888, paths: [/metrics] }
  - { port: 9090, paths: [/healthz, /readyz] }
startTime: 400ms
memory: 30Mi
contents: none
executables: [/manager]
user: "65532:65532"
operator:
  name: gatekeeper
  simulated: It allows every request. ConstraintTemplates are only stored, and define no kinds.
  rules:
    - argument: --operation=webhook
      unlessArguments: [--disable-cert-rotation=true]
      steps:
        - let:
            secret: ${cluster.get('v1', 'Secret', pod.getNamespace(), 'gatekeeper-webhook-server-cert')}
        - if: secret != null && !has(secret.data)
          update: "${merge(secret, {'data': pod.newServingCertificate(['gatekeeper-webhook-service.' + pod.getNamespace() + '.svc'], now)})}"
