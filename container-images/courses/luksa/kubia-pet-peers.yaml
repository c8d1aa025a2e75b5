# Like kubia-pet, but it finds the other pods through the SRV records of the Service kubia, and shows their data too.
image: luksa/kubia-pet-peers
describedTags: [latest]
sizeMB: 250
ports: [8080]
memory: 20Mi
stop: ignored
routes:
  - path: /*
    method: POST
    type: text/plain
    script: printf %s "$REQUEST_BODY" > /var/data/kubia.txt && echo "Pod $HOSTNAME has saved it"
  - { path: /data, type: text/plain, script: "cat /var/data/kubia.txt 2> /dev/null || printf 'nothing yet'" }
  - path: /*
    type: text/plain
    script: |
      echo "Pod $HOSTNAME has asked its peers:"
      for peer in $(dig +short SRV kubia.default.svc.cluster.local | awk '{ print $4 }' | sort -u); do
        echo "- ${peer%.}: $(curl -sSm 5 "$peer:8080/data" 2>&1)"
      done
