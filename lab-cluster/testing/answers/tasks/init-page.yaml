right:
  - |
    kubectl -n <namespace> patch deployment <app> -p '
    spec:
      template:
        spec:
          initContainers:
            - name: prepare
              image: busybox:1.36
              workingDir: /pages
              env: [{ name: TEXT, value: <word> }]
              args: [sh, -c, "printf $TEXT | tee index.html"]
              volumeMounts: [{ name: pages, mountPath: /pages }]'
    kubectl -n <namespace> rollout status deployment/<app>
    sleep 5
    kubectl -n <namespace> exec client -- wget -qO- <app> > /opt/answers/page.txt
