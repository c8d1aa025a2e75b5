apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata:
  name: router
  namespace: metallb-system
spec:
  peerAddress: 10.0.0.1
  peerASN: 64501
  myASN: 64500
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata:
  name: office
  namespace: metallb-system
spec:
  ipAddressPools: [office]
