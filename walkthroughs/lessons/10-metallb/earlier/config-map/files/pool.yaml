# MetalLB 0.12 reads a ConfigMap.
# Newer versions use an IPAddressPool.
apiVersion: v1
kind: ConfigMap
metadata:
  name: config
  namespace: metallb-system
data:
  config: |
    address-pools:
    - name: default
      protocol: layer2
      addresses:
      - FIRST-LAST
