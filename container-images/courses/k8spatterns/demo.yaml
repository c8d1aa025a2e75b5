# A page with the colour and the label from /config/demo.properties.
image: k8spatterns/demo
describedTags: ["1"]
sizeMB: 250
ports: [8080]
startTime: 2s
memory: 90Mi
contents: debian
routes:
  - path: /*
    script: |
      [ -f /config/demo.properties ] || { echo '<p>/config/demo.properties is missing.</p>'; exit; }
      setting() { sed -n "s/^$1=//p" /config/demo.properties; }
      echo "<body style=\"background: $(setting color)\"><h1>$(setting label)</h1></body>"
