# cert-manager's controller: checks issuers, and turns each Certificate into a CertificateRequest and then into a Secret.
image: quay.io/jetstack/cert-manager-controller
sizeMB: 24
healthPorts: [9402, 9403]
healthPaths:
  - { port: 9402, paths: [/metrics] }
  - { port: 9403, paths: [/livez] }
startTime: 300ms
memory: 25Mi
contents: none
executables: [/app/cmd/controller/controller]
user: "1000:1000"
operator:
  name: cert-manager
  simulated: >-
    Certificates are real, but keys are ECDSA P-256 unless a Certificate asks for RSA. An ACME issuer signs with an authority of its own,
    without challenges.
  rules:
    - for: [cert-manager.io/v1/Issuer, cert-manager.io/v1/ClusterIssuer]
      steps:
        - let:
            secrets: ${self.metadata.?namespace.orValue(pod.option('cluster-resource-namespace', 'kube-system'))}
            ready: { type: Ready, status: true, observedGeneration: "${self.metadata.generation}" }
        - if: has(self.spec.selfSigned)
          condition: "${merge(ready, {'reason': 'IsReady'})}"
          stop: true
        - if: has(self.spec.acme)
          let:
            account: ${cluster.get('v1', 'Secret', secrets, self.spec.acme.privateKeySecretRef.name)}
          steps:
            - if: "!account.?data[?'tls.crt'].hasValue()"
              let:
                key: "${account.?data[?'tls.key'].hasValue() ? fromBase64(account.data['tls.key']) : pod.newKey('ECDSA')}"
                authority: >-
                  ${signCertificate({'request': certificateRequest(key, {'commonName': 'Simulated ACME authority'}), 'issuerKey': key,
                  'isCA': true, 'notBefore': now, 'notAfter': now + duration('87600h')})}
              update:
                apiVersion: v1
                kind: Secret
                metadata: { namespace: "${secrets}", name: "${self.spec.acme.privateKeySecretRef.name}" }
                data: { tls.key: "${base64(key)}", tls.crt: "${base64(authority.pem)}" }
          status:
            acme: { lastRegisteredEmail: "${self.spec.acme.?email}" }
          condition: "${merge(ready, {'reason': 'ACMEAccountRegistered', 'message': 'The ACME account was registered with the ACME server'})}"
          stop: true
        - if: "!has(self.spec.ca)"
          condition: "${merge(ready, {'status': false, 'reason': 'NotSimulated', 'message': 'kubelab simulates only the issuer types selfSigned, ca and acme'})}"
          stop: true
        - let:
            secret: ${cluster.get('v1', 'Secret', secrets, self.spec.ca.secretName)}
            certificate: ${fromBase64(secret.?data[?'tls.crt'].orValue(''))}
            problem: >-
              ${secret == null ? 'secrets "' + self.spec.ca.secretName + '" not found'
              : keyPairProblem(certificate, fromBase64(secret.?data[?'tls.key'].orValue('')))}
            failure: >-
              ${problem != '' ? {'reason': 'ErrGetKeyPair', 'message': 'Error getting keypair for CA issuer: ' + problem}
              : readCertificate(certificate).?isCA.orValue(false) ? {}
              : {'reason': 'ErrInvalidKeyPair', 'message': 'Error getting keypair for CA issuer: certificate is not a CA'}}
        - if: size(failure) > 0
          condition: "${merge(merge(ready, failure), {'status': false})}"
          event: "${merge(failure, {'type': 'Warning'})}"
          stop: true
        - condition: "${merge(ready, {'reason': 'KeyPairVerified', 'message': 'Signing CA verified'})}"
          event: { reason: KeyPairVerified, message: Signing CA verified }

    - for: cert-manager.io/v1/Certificate
      steps:
        - let:
            name: ${self.metadata.name}
            home: ${self.metadata.namespace}
            secret: ${cluster.get('v1', 'Secret', home, self.spec.secretName)}
            present: ${readCertificate(fromBase64(secret.?data[?'tls.crt'].orValue('')))}
            owner: ${secret.?metadata.annotations[?'cert-manager.io/certificate-name'].orValue(name)}
            # The fields that need a new certificate when they change.
            wanted: "${hash(merge(self.spec, {'secretTemplate': null, 'renewBefore': null, 'renewBeforePercentage': null})).substring(0, 16)}"
            revision: ${self.?status.revision.orValue(0)}
            generation: { observedGeneration: "${self.metadata.generation}" }
            template:
              labels: "${merge(self.spec.?secretTemplate.labels.orValue({}), {'controller.cert-manager.io/fao': 'true'})}"
              annotations: ${self.spec.?secretTemplate.annotations.orValue({})}
        - if: owner != name && cluster.get('cert-manager.io/v1', 'Certificate', home, owner).?spec.secretName.orValue('') == self.spec.secretName
          condition:
            type: Ready
            status: false
            reason: IncorrectCertificate
            message: Secret was issued for "${owner}". If this message is not transient, you might have two conflicting Certificates pointing to the same secret.
          stop: true
        - if: present != null
          let:
            lifetime: ${int(timestamp(present.notAfter)) - int(timestamp(present.notBefore))}
            early: "${has(self.spec.renewBefore) ? duration(self.spec.renewBefore).getSeconds() : lifetime * self.spec.?renewBeforePercentage.orValue(0) / 100}"
            renewal: "${timestamp(int(timestamp(present.notAfter)) - (early > 0 && early < lifetime ? early : lifetime / 3))}"
          status: { notBefore: "${present.notBefore}", notAfter: "${present.notAfter}", renewalTime: "${renewal}" }
        - let:
            problem: >-
              ${secret == null ? {'reason': 'DoesNotExist', 'message': 'Issuing certificate as Secret does not exist'}
              : present == null ? {'reason': 'MissingData', 'message': 'Issuing certificate as Secret does not contain a certificate'}
              : secret.metadata.?annotations[?'kubelab/issued-for'].orValue('') != wanted
              ? {'reason': 'RequestChanged', 'message': 'Fields on existing CertificateRequest resource not up to date'}
              : timestamp(present.notAfter) <= now ? {'reason': 'Expired', 'message': 'Certificate expired on ' + present.notAfter} : {}}
            issuing: ${self.?status.conditions.orValue([]).filter(one, one.type == 'Issuing' && one.status == 'True')}
        - if: size(problem) > 0
          condition: "${merge(merge(problem, generation), {'type': 'Ready', 'status': false})}"
        - if: size(problem) == 0
          condition: "${merge(generation, {'type': 'Ready', 'status': true, 'reason': 'Ready', 'message': 'Certificate is up to date and has not expired'})}"
          steps:
            # `cmctl renew` sets the condition Issuing.
            - if: timestamp(renewal) > now && size(issuing) == 0
              patch:
                apiVersion: v1
                kind: Secret
                metadata: "${merge(template, {'name': self.spec.secretName})}"
              steps:
                - delete: { apiVersion: v1, kind: Secret, metadata: { name: "${name}-next-key" } }
                - delete: { apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: { name: "${name}-${revision - 1}" } }
              again: ${timestamp(renewal) - now}
              stop: true
            - let:
                problem: { reason: Renewing, message: "Renewing certificate as renewal was scheduled at ${renewal}" }
        - if: size(issuing) == 0
          condition: "${merge(merge(problem, generation), {'type': 'Issuing', 'status': true})}"
          event: { reason: Issuing, message: "${problem.message}" }
          # The next pass goes on, after the status has been stored.
          stop: true
        - let:
            keyName: ${name}-next-key
            requestName: ${name}-${revision + 1}
            stored: ${cluster.get('v1', 'Secret', home, keyName)}
            request: ${cluster.get('cert-manager.io/v1', 'CertificateRequest', home, requestName)}
        - if: request != null && (stored == null || request.metadata.?annotations[?'kubelab/issued-for'].orValue('') != wanted)
          delete: { apiVersion: cert-manager.io/v1, kind: CertificateRequest, metadata: { name: "${requestName}" } }
          steps:
            - delete: { apiVersion: v1, kind: Secret, metadata: { name: "${keyName}" } }
          stop: true
        - if: stored == null
          let:
            keeps: ${self.spec.?privateKey.rotationPolicy.orValue('') == 'Never' && secret.?data[?'tls.key'].hasValue()}
            key: "${keeps ? fromBase64(secret.data['tls.key']) : pod.newKey(self.spec.?privateKey.algorithm.orValue('') == 'RSA' ? 'RSA' : 'ECDSA')}"
          create:
            apiVersion: v1
            kind: Secret
            metadata: { name: "${keyName}", labels: { cert-manager.io/next-private-key: "true" } }
            data: { tls.key: "${base64(key)}" }
          owned: true
          status: { nextPrivateKeySecretName: "${keyName}" }
          event: { reason: Generated, message: 'Stored new private key in temporary Secret resource "${keyName}"' }
          stop: true
        - if: request == null
          create:
            apiVersion: cert-manager.io/v1
            kind: CertificateRequest
            metadata:
              name: ${requestName}
              annotations:
                cert-manager.io/certificate-name: ${name}
                cert-manager.io/certificate-revision: ${string(revision + 1)}
                cert-manager.io/private-key-secret-name: ${keyName}
                kubelab/issued-for: ${wanted}
            spec:
              request: ${base64(certificateRequest(fromBase64(stored.data['tls.key']), self.spec))}
              issuerRef: ${self.spec.issuerRef}
              duration: ${self.spec.?duration}
              isCA: ${self.spec.?isCA}
              usages: ${self.spec.?usages}
          owned: true
          event: { reason: Requested, message: 'Created new CertificateRequest resource "${requestName}"' }
          stop: true
        - if: request.?status.certificate.hasValue()
          update:
            apiVersion: v1
            kind: Secret
            metadata:
              name: ${self.spec.secretName}
              labels: ${template.labels}
              annotations: >-
                ${merge(template.annotations, {
                'cert-manager.io/certificate-name': name,
                'cert-manager.io/common-name': self.spec.?commonName.orValue(''),
                'cert-manager.io/alt-names': self.spec.?dnsNames.orValue([]).join(','),
                'cert-manager.io/issuer-name': self.spec.issuerRef.name,
                'cert-manager.io/issuer-kind': self.spec.issuerRef.?kind.orValue(''),
                'cert-manager.io/issuer-group': self.spec.issuerRef.?group.orValue(''),
                'kubelab/issued-for': wanted})}
            type: ${secret.?type.orValue('kubernetes.io/tls')}
            data: { tls.crt: "${request.status.certificate}", tls.key: "${stored.data['tls.key']}", ca.crt: "${request.status.?ca}" }
          status: { revision: "${revision + 1}", nextPrivateKeySecretName: null }
          removeCondition: Issuing
          event: { reason: Issuing, message: The certificate has been successfully issued }

    - for: cert-manager.io/v1/CertificateRequest
      steps:
        - if: self.?status.certificate.hasValue() || self.?status.failureTime.hasValue()
          stop: true
        - condition:
            { type: Approved, status: true, reason: cert-manager.io, message: Certificate request has been approved by cert-manager.io }
        # Other groups belong to external issuers.
        - if: "!(self.spec.issuerRef.?group.orValue('') in ['', 'cert-manager.io'])"
          stop: true
        - let:
            kind: "${self.spec.issuerRef.?kind.orValue('') == '' ? 'Issuer' : self.spec.issuerRef.kind}"
            issuer: ${cluster.get('cert-manager.io/v1', kind, self.metadata.namespace, self.spec.issuerRef.name)}
        - if: issuer == null
          let:
            message: 'Referenced "${kind}" not found: ${kind.lowerAscii()}.cert-manager.io "${self.spec.issuerRef.name}" not found'
          condition: { type: Ready, status: false, reason: Pending, message: "${message}" }
          event: { reason: IssuerNotFound, message: "${message}" }
          stop: true
        - if: "!issuer.?status.conditions.orValue([]).exists(one, one.type == 'Ready' && one.status == 'True')"
          condition: { type: Ready, status: false, reason: Pending, message: Referenced issuer does not have a Ready status condition }
          event: { reason: IssuerNotReady, message: Referenced issuer does not have a Ready status condition }
          stop: true
        - let:
            isSelfSigned: ${has(issuer.spec.selfSigned)}
            signer: >-
              ${isSelfSigned
              ? cluster.get('v1', 'Secret', self.metadata.namespace, self.metadata.?annotations[?'cert-manager.io/private-key-secret-name'].orValue(''))
              : cluster.get('v1', 'Secret', issuer.metadata.?namespace.orValue(pod.option('cluster-resource-namespace', 'kube-system')),
              has(issuer.spec.ca) ? issuer.spec.ca.secretName : issuer.spec.acme.privateKeySecretRef.name)}
        - if: signer == null
          condition: { type: Ready, status: false, reason: Pending, message: Referenced secret with the private key not found }
          stop: true
        - let:
            authority: "${isSelfSigned ? '' : fromBase64(signer.?data[?'tls.crt'].orValue(''))}"
            signed: >-
              ${signCertificate({'request': fromBase64(self.spec.request), 'issuerKey': fromBase64(signer.?data[?'tls.key'].orValue('')),
              'issuerCertificate': authority, 'isCA': self.spec.?isCA, 'notBefore': now, 'notAfter': now + duration(self.spec.?duration.orValue('2160h')),
              'usages': self.spec.?usages.orValue(['digital signature', 'key encipherment'])})}
            root: "${isSelfSigned ? base64(signed.pem) : signer.?data[?'ca.crt'].orValue(base64(authority))}"
        - if: signed.error != ''
          status: { failureTime: "${now}" }
          condition: { type: Ready, status: false, reason: Failed, message: "Error signing certificate: ${signed.error}" }
          stop: true
        # An intermediate authority belongs to the chain. ACME names no root.
        - status:
            certificate: "${base64(signed.pem + (root == base64(authority) && !has(issuer.spec.acme) ? '' : authority))}"
            ca: "${has(issuer.spec.acme) ? optional.none() : optional.of(root)}"
          condition: { type: Ready, status: true, reason: Issued, message: Certificate fetched from issuer successfully }
          event: { reason: CertificateIssued, message: Certificate fetched from issuer successfully }

    - for: networking.k8s.io/v1/Ingress
      steps:
        - let:
            notes: ${self.metadata.?annotations.orValue({})}
            ofCluster: ${'cert-manager.io/cluster-issuer' in notes}
            entries: >-
              ${ofCluster || 'cert-manager.io/issuer' in notes ? self.spec.?tls.orValue([]).filter(one, has(one.secretName) && has(one.hosts)) : []}
            own: >-
              ${cluster.list('cert-manager.io/v1', 'Certificate', self.metadata.namespace)
              .filter(one, one.metadata.?ownerReferences.orValue([]).exists(owner, owner.uid == self.metadata.uid))}
        - each: entries
          as: entry
          if: >-
            own.exists(one, one.metadata.name == entry.secretName)
            || cluster.get('cert-manager.io/v1', 'Certificate', self.metadata.namespace, entry.secretName) == null
          let:
            hosts: ${entries.filter(one, one.secretName == entry.secretName).map(one, one.hosts.join(' ')).join(' ').split(' ')}
          update:
            apiVersion: cert-manager.io/v1
            kind: Certificate
            metadata: { name: "${entry.secretName}", labels: "${self.metadata.?labels}" }
            spec:
              secretName: ${entry.secretName}
              dnsNames: ${hosts}
              commonName: ${notes[?'cert-manager.io/common-name']}
              duration: ${notes[?'cert-manager.io/duration']}
              renewBefore: ${notes[?'cert-manager.io/renew-before']}
              usages: [digital signature, key encipherment]
              issuerRef:
                name: "${notes[ofCluster ? 'cert-manager.io/cluster-issuer' : 'cert-manager.io/issuer']}"
                kind: "${ofCluster ? 'ClusterIssuer' : notes[?'cert-manager.io/issuer-kind'].orValue('Issuer')}"
                group: ${notes[?'cert-manager.io/issuer-group'].orValue('cert-manager.io')}
          owned: true
          event: { reason: CreateCertificate, message: 'Successfully created Certificate "${entry.secretName}"' }
        - each: own.filter(one, !entries.exists(entry, entry.secretName == one.metadata.name))
          delete: ${item}
