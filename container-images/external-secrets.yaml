# External Secrets Operator: its controller, and the controller of its webhook's certificate.
image: ghcr.io/external-secrets/external-secrets
aliases: [oci.external-secrets.io/external-secrets/external-secrets]
sizeMB: 60
healthPorts: [8080, 8081, 8082]
healthPaths:
  - { port: 8080, paths: [/metrics] }
  - { port: 8081, paths: [/readyz, /healthz] }
  - { port: 8082, paths: [/healthz, /readyz] }
startTime: 400ms
memory: 30Mi
contents: none
executables: [/bin/external-secrets]
user: "65534:65534"
operator:
  name: external-secrets
  simulated: Only stores with the provider fake have secrets. Templates and dataFrom are not simulated.
  rules:
    - argument: certcontroller
      for: admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration
      steps:
        - if: self.metadata.?labels[?'external-secrets.io/component'].orValue('') != 'webhook'
          stop: true
        - let:
            secret: ${cluster.get('v1', 'Secret', pod.getNamespace(), pod.option('secret-name', 'external-secrets-webhook'))}
        - if: secret != null && !has(secret.data)
          update: "${merge(secret, {'data': pod.newServingCertificate([secret.metadata.name + '.' + pod.getNamespace() + '.svc'], now)})}"
        - if: secret.?data[?'ca.crt'].hasValue()
          update: "${merge(self, {'webhooks': self.webhooks.map(one, merge(one, {'clientConfig': {'caBundle': secret.data['ca.crt']}}))})}"

    - unlessArguments: [certcontroller, webhook]
      for: [external-secrets.io/v1/SecretStore, external-secrets.io/v1/ClusterSecretStore]
      steps:
        - if: has(self.spec.provider.fake)
          status: { capabilities: ReadWrite }
          condition: { type: Ready, status: true, reason: Valid, message: store validated }
          stop: true
        - condition: { type: Ready, status: false, reason: NotSimulated, message: kubelab simulates only the provider fake }

    - unlessArguments: [certcontroller, webhook]
      for: external-secrets.io/v1/ExternalSecret
      steps:
        - let:
            reference: ${self.spec.?secretStoreRef.orValue({})}
            store: ${cluster.get(self.apiVersion, reference.?kind.orValue('SecretStore'), self.metadata.namespace, reference.?name.orValue(''))}
            values: "${store.?spec.provider.fake.data.orValue([]).transformMapEntry(index, one, {one.key + ' ' + one.?version.orValue(''): one.?value.orValue('')})}"
            wanted: "${self.spec.?data.orValue([]).transformMapEntry(index, one, {one.secretKey: one.remoteRef.key + ' ' + one.remoteRef.?version.orValue('')})}"
            name: ${self.spec.?target.name.orValue(self.metadata.name)}
        - if: "!store.?spec.provider.fake.hasValue() || wanted.exists(key, !(wanted[key] in values))"
          condition: { type: Ready, status: false, reason: SecretSyncedError, message: could not get secret data from provider }
          event:
            type: Warning
            reason: UpdateFailed
            message: "${store == null ? 'could not get the store ' + reference.?name.orValue('') : has(store.spec.provider.fake) ? 'Secret does not exist' : 'the store is not ready'}"
          stop: true
        - apply:
            apiVersion: v1
            kind: Secret
            metadata: { name: "${name}" }
            data: ${wanted.transformMap(key, source, base64(values[source]))}
          owned: true
          status: { binding: { name: "${name}" } }
          condition: { type: Ready, status: true, reason: SecretSynced, message: secret synced }
