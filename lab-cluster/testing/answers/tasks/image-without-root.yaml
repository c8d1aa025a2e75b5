right:
  - |
    cd /opt/<app>
    echo 'USER <uid>:<uid>' >> Dockerfile
    podman build -t registry.lab.example/public/<app>:v2 .
    podman push registry.lab.example/public/<app>:v2
    kubectl -n <namespace> set image deployment/<app> <app>=registry.lab.example/public/<app>:v2
