# cert-manager's injector: copies the authority of a Certificate or Secret into the objects whose annotations ask for it.
image: quay.io/jetstack/cert-manager-cainjector
sizeMB: 17
healthPorts: [9402]
healthPaths:
  - { port: 9402, paths: [/metrics] }
startTime: 300ms
memory: 25Mi
contents: none
executables: [/app/cmd/cainjector/cainjector]
user: "1000:1000"
operator:
  name: cert-manager-cainjector
  simulated: It fills caBundle fields from the annotations inject-ca-from and inject-ca-from-secret.
  rules:
    - for:
        - admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration
        - admissionregistration.k8s.io/v1/MutatingWebhookConfiguration
        - apiextensions.k8s.io/v1/CustomResourceDefinition
        - apiregistration.k8s.io/v1/APIService
      steps:
        - let:
            certificate: ${self.metadata.?annotations[?'cert-manager.io/inject-ca-from'].orValue('').split('/')}
            source: ${self.metadata.?annotations[?'cert-manager.io/inject-ca-from-secret'].orValue('').split('/')}
        - if: size(certificate) == 2
          let:
            source: ${[certificate[0], cluster.get('cert-manager.io/v1', 'Certificate', certificate[0], certificate[1]).?spec.secretName.orValue('')]}
        - if: size(source) != 2
          stop: true
        - let:
            bundle: ${cluster.get('v1', 'Secret', source[0], source[1]).?data[?'ca.crt'].orValue('')}
            target: { apiVersion: "${self.apiVersion}", kind: "${self.kind}", metadata: { name: "${self.metadata.name}" } }
            client: { clientConfig: { caBundle: "${bundle}" } }
        - if: bundle == ''
          stop: true
        - if: has(self.webhooks)
          apply: "${merge(target, {'webhooks': self.webhooks.map(one, merge(client, {'name': one.name}))})}"
        - if: self.kind == 'APIService'
          patch: "${merge(target, {'spec': client.clientConfig})}"
        - if: self.?spec.conversion.strategy.orValue('') == 'Webhook'
          patch: "${merge(target, {'spec': {'conversion': {'webhook': client}}})}"
