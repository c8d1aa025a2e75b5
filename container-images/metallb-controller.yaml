# Assigns addresses to Services of type LoadBalancer.
image: quay.io/metallb/controller
aliases: [metallb/controller]
tags:
  newest: [v0.16.1]
  words: [main]
sizeMB: 26
component: metallb-controller
ports: [7472]
healthPorts: [17472]
healthPaths:
  - { port: 7472, paths: [/metrics] }
  - { port: 17472, paths: [/healthz, /readyz] }
startTime: 100ms
memory: 20Mi
stop: { after: 50ms }
contents: none
executables: [/controller]
# A rule sees only the one pool, so the component checks for overlaps and for the wrong namespace.
webhooks:
  - path: /validate-metallb-io-v1beta1-ipaddresspool
    if: object.?spec.addresses.orValue([]).size() == 0
    deny: "parsing address pool ${object.metadata.name}: pool has no prefixes defined"
  - path: /validate-metallb-io-v1beta1-ipaddresspool
    if: >-
      object.spec.addresses.exists(one, !one.matches('^IPV6(/[0-9]+| *- *IPV6)$'.replace('IPV6', '[0-9a-fA-F]*:[0-9a-fA-F:.]+')) &&
      !one.matches('^OCTET([.]OCTET){3}(/(3[0-2]|[12]?[0-9])| *- *OCTET([.]OCTET){3})$'.replace('OCTET', '(25[0-5]|(2[0-4]|1[0-9]|[1-9])?[0-9])')))
    deny: "parsing address pool ${object.metadata.name}: invalid CIDR in ${object.spec.addresses}: write ranges as 10.0.250.0/28 or 10.0.250.1-10.0.250.9"
  - path: /validate-metallb-io-v1beta1-ipaddresspool
    if: >-
      object.spec.addresses.filter(one, one.contains('-') && !one.contains(':'))
      .map(one, one.split('-').map(end, end.trim().split('.').map(part, int(part))))
      .map(ends, ends.map(end, ((end[0] * 256 + end[1]) * 256 + end[2]) * 256 + end[3]))
      .exists(ends, ends[0] > ends[1])
    deny: "parsing address pool ${object.metadata.name}: invalid IP range in ${object.spec.addresses}: start IP is after the end IP"
  - path: /validate-metallb-io-v1beta1-ipaddresspool
    if: object.?spec.addresses.orValue([]).exists(one, one.contains(':'))
    warn: kubelab ignores the IPv6 addresses of this pool
  - path: /validate-metallb-io-v1beta1-ipaddresspool
    if: object.?spec.serviceAllocation.namespaceSelectors.hasValue()
    warn: kubelab ignores namespaceSelectors, so list the namespaces by name to test this pool
  - path: /validate-metallb-io-v1beta1-bgpadvertisement
    if: >-
      object.?spec.orValue({}).exists(field, field in ['peers', 'communities', 'localPref']) || object.?spec.aggregationLength.orValue(32) != 32
    warn: kubelab ignores peers, communities, localPref and aggregationLength, and announces each address to every peer
  - path: /validate-metallb-io-v1beta2-bgppeer
    if: >-
      object.?spec.orValue({}).exists(field,
      !(field in ['myASN', 'peerASN', 'peerAddress', 'peerPort', 'holdTime', 'disableMP', 'dualStackAddressFamily']))
    warn: kubelab reads only myASN, peerASN, peerAddress, peerPort and holdTime of a BGPPeer, and ignores its other fields
