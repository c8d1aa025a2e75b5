# The controller of Sealed Secrets. It says on each SealedSecret that it cannot decrypt.
image: bitnami/sealed-secrets-controller
aliases: [ghcr.io/bitnami-labs/sealed-secrets-controller]
sizeMB: 15
healthPorts: [8080, 8081]
healthPaths:
  - { port: 8080, paths: [/healthz, /readyz] }
  - { port: 8081, paths: [/metrics] }
startTime: 300ms
memory: 15Mi
contents: none
executables: [controller, /usr/local/bin/controller]
user: "1001:1001"
operator:
  name: sealed-secrets
  simulated: It has no key, so it decrypts nothing.
  rules:
    - for: bitnami.com/v1alpha1/SealedSecret
      steps:
        - status: { observedGeneration: "${self.metadata.generation}" }
          condition:
            {
              type: Synced,
              status: false,
              reason: NotSimulated,
              message: "no key could decrypt secret: kubelab does not simulate the decryption",
            }
