# The reverse proxy. Its options name the ports, and say whether it serves Ingresses and Gateways. Simplified: it ignores its own CRDs.
image: traefik
aliases: [ghcr.io/traefik/traefik]
tags:
  newest: [v3.7.11, "3.7.11"]
  words:
    [
      banon,
      beaufort,
      brie,
      camembert,
      cancoillotte,
      cantal,
      chabichou,
      chaource,
      chevrotin,
      comte,
      epoisses,
      faisselle,
      langres,
      livarot,
      maroilles,
      mimolette,
      montdor,
      morbier,
      munster,
      picodon,
      raclette,
      ramequin,
      reblochon,
      rocamadour,
      roquefort,
      saintmarcelin,
      saintnectaire,
      tetedemoine,
      vacherin,
    ]
sizeMB: 45
onlyWith: --providers.kubernetesgateway
server: [traefik-proxy]
component: gateway-controller
ports: [80, 8080]
configuredBy: [/etc/traefik, TRAEFIK_PROVIDERS_*, TRAEFIK_ENTRYPOINTS_*, TRAEFIK_PING*, TRAEFIK_API*]
env: { CONTROLLER_RELEASE: "{version}" }
healthPorts: []
startTime: 300ms
memory: 20Mi
executables: [traefik, /entrypoint.sh]
contents: busybox
logs:
  - { after: 200ms, line: "{iso} INF Traefik version 3 built" }
  - { after: 290ms, line: "{iso} INF Starting provider aggregator *aggregator.ProviderAggregator" }
