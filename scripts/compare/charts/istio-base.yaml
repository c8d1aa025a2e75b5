namespace: istio-system
sample: |
  apiVersion: networking.istio.io/v1
  kind: VirtualService
  metadata: { name: shop }
  spec: { hosts: [shop], http: [{ route: [{ destination: { host: shop } }] }] }
