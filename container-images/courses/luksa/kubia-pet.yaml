# Keeps the body of a POST in its volume, and shows it.
image: luksa/kubia-pet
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
  - path: /*
    type: text/plain
    script: echo "Pod $HOSTNAME has $(cat /var/data/kubia.txt 2> /dev/null || echo nothing yet)"
