# The application of the Kubernetes Basics tutorial.
image: gcr.io/google-samples/kubernetes-bootcamp
aliases: [gcr.io/k8s-minikube/kubernetes-bootcamp, jocatalin/kubernetes-bootcamp, docker.io/kubernetes-bootcamp]
tags:
  newest: [v2]
sizeMB: 83
ports: [8080]
startTime: 300ms
memory: 10Mi
# The shell that starts it does not pass SIGTERM on.
stop: ignored
page: |
  Hello Kubernetes bootcamp! | Running on: {pod} | v={version}
files:
  /server.js: |
    const { createServer } = require('node:http');
    const text = `Hello Kubernetes bootcamp! | Running on: ${process.env.HOSTNAME} | v=1\n`;
    createServer((request, response) => response.end(text)).listen(8080);
env: { NPM_CONFIG_LOGLEVEL: info, NODE_VERSION: 6.3.1 }
requestLog: "Running On: {pod} | Total Requests: {count} | Log Time: {iso}"
logs:
  - { after: 290ms, line: "Kubernetes Bootcamp App Started At: {iso} | Running On:  {pod}" }
