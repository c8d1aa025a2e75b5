namespace: metallb-system
# A cluster without a cloud provider, whose Services get no address otherwise.
preset: kubeadm
limit: only IPv4.
sample: |
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata: { name: first, namespace: metallb-system }
  spec: { addresses: [10.0.250.10-10.0.250.20] }
  ---
  apiVersion: metallb.io/v1beta1
  kind: L2Advertisement
  metadata: { name: all, namespace: metallb-system }
  ---
  apiVersion: v1
  kind: Service
  metadata: { name: web }
  spec: { type: LoadBalancer, ports: [{ port: 80 }] }
expect:
  - service/web --for=jsonpath={.status.loadBalancer.ingress[0].ip}=10.0.250.10
