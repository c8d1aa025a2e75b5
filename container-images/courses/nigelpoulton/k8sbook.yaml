# A web page on port 8080 that differs by tag.
image: nigelpoulton/k8sbook
sizeMB: 60
ports: [8080]
startTime: 400ms
memory: 25Mi
contents: busybox
tools: [apk]
variants:
  - tags: ["1.0", "2.0"]
    routes:
      - { path: /, script: 'echo "<h1>The web app of The Kubernetes Book, version $APP_VERSION</h1>"' }
      - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
    env: { APP_VERSION: "{version}" }
  - tags: [shield-01, shield-ingress]
    routes:
      - { path: /, text: "<h1>The Shield app</h1>\n" }
      - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
  - tags: [hydra-ingress]
    routes:
      - { path: /, text: "<h1>The Hydra app</h1>\n" }
      - { path: /*, status: 404, type: text/plain, text: "There is no page {path}.\n" }
  - { tags: [text-dev], contents: none, tools: [], page: "This is the DEV version, in pod {pod}\n" }
  - { tags: [text-prod], contents: none, tools: [], page: "This is the PROD version, in pod {pod}\n" }
