# cert-manager's webhook. It keeps its own authority in a Secret, from which the injector takes it.
image: quay.io/jetstack/cert-manager-webhook
sizeMB: 20
startTime: 300ms
memory: 15Mi
contents: none
executables: [/app/cmd/webhook/webhook]
user: "1000:1000"
operator:
  name: cert-manager-webhook
  simulated: It checks only the most common mistakes in Certificates and issuers.
  rules:
    - steps:
        - let:
            files: ${pod.newServingCertificate([pod.option('dynamic-serving-dns-names', 'cert-manager-webhook')], now)}
          create:
            apiVersion: v1
            kind: Secret
            metadata:
              name: ${pod.option('dynamic-serving-ca-secret-name', 'cert-manager-webhook-ca')}
              annotations: { cert-manager.io/allow-direct-injection: "true" }
            data: { ca.crt: "${files['ca.crt']}", tls.crt: "${files['ca.crt']}", tls.key: "${files['ca.key']}" }
