# cert-manager's webhook. It keeps its own authority in a Secret, from which the injector takes it.
image: quay.io/jetstack/cert-manager-webhook
sizeMB: 20
healthPorts: [6080, 9402]
healthPaths:
  - { port: 6080, paths: [/healthz, /livez] }
  - { port: 9402, paths: [/metrics] }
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
webhooks:
  - path: /validate
    code: 406
    if: >-
      request.kind.kind == 'Certificate'
      && !['commonName', 'literalSubject', 'dnsNames', 'uris', 'ipAddresses', 'emailAddresses', 'otherNames'].exists(name, name in object.spec && size(object.spec[name]) > 0)
    deny: 'spec: Invalid value: "": at least one of commonName (from the commonName field or from a literalSubject), dnsNames, uriSANs, ipAddresses, emailSANs or otherNames must be set'
  - path: /validate
    code: 400
    if: request.kind.kind == 'Certificate' && !object.spec.?duration.orValue('0').matches('^(0|([0-9.]+(ns|us|ms|s|m|h))+)$')
    deny: 'time: invalid duration "${object.spec.duration}"'
  - path: /validate
    code: 400
    if: request.kind.kind == 'Certificate' && !object.spec.?renewBefore.orValue('0').matches('^(0|([0-9.]+(ns|us|ms|s|m|h))+)$')
    deny: 'time: invalid duration "${object.spec.renewBefore}"'
  - path: /validate
    code: 406
    if: request.kind.kind == 'Certificate' && duration(object.spec.?duration.orValue('2160h')) < duration('1h')
    deny: "spec.duration: Invalid value: ${duration(object.spec.duration)}: certificate duration must be greater than 1h0m0s"
  - path: /validate
    code: 406
    if: request.kind.kind == 'Certificate' && duration(object.spec.?renewBefore.orValue('0s')) >= duration(object.spec.?duration.orValue('2160h'))
    deny: >-
      spec.renewBefore: Invalid value: ${duration(object.spec.renewBefore)}: certificate duration ${duration(object.spec.?duration.orValue('2160h'))}
      must be greater than renewBefore ${duration(object.spec.renewBefore)}
  - path: /validate
    code: 406
    if: request.kind.kind.endsWith('Issuer') && !['acme', 'ca', 'selfSigned', 'vault', 'venafi'].exists(name, name in object.spec)
    deny: "spec: Required value: at least one issuer must be configured"
