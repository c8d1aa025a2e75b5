limit: no replication, failover or backups.
sample: |
  apiVersion: postgresql.cnpg.io/v1
  kind: Cluster
  metadata: { name: shop }
  spec: { instances: 2, storage: { size: 1Gi } }
expect:
  - clusters.postgresql.cnpg.io/shop --for=condition=Ready
