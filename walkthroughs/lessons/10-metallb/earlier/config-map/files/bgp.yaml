apiVersion: v1
kind: ConfigMap
metadata:
  name: config
  namespace: metallb-system
data:
  config: |
    address-pools:
    - name: default
      protocol: bgp
      addresses:
      - 10.0.250.1-10.0.250.20
    peers:
    - peer-address: 10.0.0.1
      peer-asn: 64501
      my-asn: 64500
