values: { crds: { enabled: true } }
limit: ACME issuers sign without challenges; Vault and Venafi are not simulated.
sample: |
  apiVersion: cert-manager.io/v1
  kind: ClusterIssuer
  metadata: { name: self-signed }
  spec: { selfSigned: {} }
  ---
  apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata: { name: authority }
  spec: { secretName: authority, commonName: Shop CA, isCA: true, issuerRef: { name: self-signed, kind: ClusterIssuer } }
  ---
  apiVersion: cert-manager.io/v1
  kind: Issuer
  metadata: { name: shop }
  spec: { ca: { secretName: authority } }
  ---
  apiVersion: cert-manager.io/v1
  kind: Certificate
  metadata: { name: shop }
  spec: { secretName: shop-tls, dnsNames: [shop.example.com], issuerRef: { name: shop } }
expect:
  - certificate/shop --for=condition=Ready
