# The Job of cert-manager's chart that waits until the API server accepts cert-manager's kinds, and reaches its webhook.
image: quay.io/jetstack/cert-manager-startupapicheck
aliases: [quay.io/jetstack/cert-manager-ctl]
sizeMB: 14
ports: []
healthPorts: []
startTime: 50ms
contents: none
executables: [/startupapicheck]
user: "1000:1000"
operator:
  name: cert-manager-startupapicheck
  simulated: It tries a CertificateRequest in a dry run, until that succeeds.
  rules:
    - steps:
        - create:
            apiVersion: cert-manager.io/v1
            kind: CertificateRequest
            metadata: { name: cmapichecker }
            spec:
              request: "${base64(certificateRequest(pod.newKey('ECDSA'), {'dnsNames': ['example.com']}))}"
              issuerRef: { name: cmapichecker }
          dryRun: true
          errors: problems
        # The roles of older charts allow only Certificates.
        - if: size(problems) > 0 && problems[0].contains('cannot create resource')
          let: { problems: [] }
          create:
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: { name: cmapichecker }
            spec: { secretName: cmapichecker, dnsNames: [example.com], issuerRef: { name: cmapichecker } }
          dryRun: true
          errors: problems
        - if: size(problems) > 0
          log: "Not ready: ${problems[0]}"
          again: 5s
          stop: true
        - log: The cert-manager API is ready
          exit: 0
