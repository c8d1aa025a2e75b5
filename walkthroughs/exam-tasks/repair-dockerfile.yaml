title: Repair a Dockerfile with two stages
items: [ckad/images]
lesson: images
minutes: 7
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  app: app
  colour: colour
  token: token
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/<app>
  cd /opt/<app>
  echo 'Edition EDITION of <token>' > page.template
  cat > Dockerfile <<'END'
  FROM busybox:1.36 AS pages
  ARG EDITION=draft
  WORKDIR /work
  COPY page.txt .
  RUN mkdir out && sed "s/EDITION/$EDITION/" page.template > out/index.html

  FROM nginx:1.27
  COPY --from=pages /out/ /usr/share/nginx/html/
  END
text: |
  The Dockerfile in `/opt/<app>` does not build.

  1. Repair it. Keep its two stages, and the default of its argument.
  2. Build it with the value `<colour>` for the argument `EDITION`, and push it as `registry.lab.example/public/<app>:1.0`. This needs no login.
  3. Run the image in the pod `<app>` of the namespace `<namespace>`.
goals:
  - title: The Dockerfile keeps its stages and its default
    points: 0
    file: /opt/<app>/Dockerfile
    contains: --from=
    matches: ^ARG +EDITION="?draft"? *$
    wanted: the line ARG EDITION=draft
    lacks: <colour>
  - title: The pod runs the image
    points: 2
    object: pod/<app>
    namespace: <namespace>
    has: { spec: { containers: [{ image: registry.lab.example/public/<app>:1.0 }] } }
    condition: Ready
  - title: The image has the page of that edition
    points: 3
    run: kubectl -n <namespace> exec <app> -- cat /usr/share/nginx/html/index.html
    is: Edition <colour> of <token>
    about: the page index.html in the pod
solution: |
  cd /opt/<app>
  # The build cannot find page.txt. After that repair, it cannot find /out in the first stage.
  docker build . || true
  vi Dockerfile <<'DIFF'
  -COPY page.txt .
  +COPY page.template .
  @@
  -COPY --from=pages /out/ /usr/share/nginx/html/
  +COPY --from=pages /work/out/ /usr/share/nginx/html/
  DIFF
  docker build --build-arg EDITION=<colour> -t registry.lab.example/public/<app>:1.0 .
  docker push registry.lab.example/public/<app>:1.0
  kubectl -n <namespace> run <app> --image=registry.lab.example/public/<app>:1.0
explanation: |
  The first `COPY` names a file that the context does not have. The source of `COPY --from` begins at the root of that stage, not at its `WORKDIR`.
