right:
  - |
    sed -i 's/^        - name: proxy/      initContainers:\n&\n          restartPolicy: Always\n          startupProbe: { tcpSocket: { port: 5678 } }/' /opt/course/job.yaml
    kubectl -n <namespace> delete job <app>
    kubectl create -f /opt/course/job.yaml
