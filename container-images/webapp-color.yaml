# A page whose background has the colour of the variable APP_COLOR. The exercises of a course about Kubernetes use it.
image: kodekloud/webapp-color
describedTags: [latest]
sizeMB: 30
ports: [8080]
startTime: 500ms
memory: 25Mi
routes:
  - path: /
    type: text/html; charset=utf-8
    script: |
      echo "<!doctype html><title>Hello from Flask</title><body style=\"background: ${APP_COLOR:-blue}; color: white; text-align: center\">"
      echo "<h1>Hello from $HOSTNAME!</h1></body>"
