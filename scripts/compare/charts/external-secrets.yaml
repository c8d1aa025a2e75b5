limit: only the provider fake has secrets.
sample: |
  apiVersion: external-secrets.io/v1
  kind: SecretStore
  metadata: { name: vault }
  spec: { provider: { fake: { data: [{ key: /shop/password, value: hunter2 }] } } }
  ---
  apiVersion: external-secrets.io/v1
  kind: ExternalSecret
  metadata: { name: shop }
  spec: { secretStoreRef: { name: vault }, data: [{ secretKey: password, remoteRef: { key: /shop/password } }] }
expect:
  - externalsecret/shop secretstore/vault --for=condition=Ready
