# The routing programs beside MetalLB's speaker. The simulated speaker talks to the router itself.
image: quay.io/frrouting/frr
sizeMB: 70
files:
  /sbin/tini: |
    #!/bin/sh
    echo '(simulated) FRR has started' >> /etc/frr/frr.log
    exec sleep infinity
executables: [/etc/frr_reloader/frr-reloader.sh, /etc/frr_metrics/frr-metrics, /etc/frr_status/frr-status]
