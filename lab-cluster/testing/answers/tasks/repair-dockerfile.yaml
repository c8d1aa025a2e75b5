right:
  - |
    cd /opt/<app>
    sed -i 's/page.txt/./; s#WORKDIR /work#WORKDIR /#' Dockerfile
    podman build --build-arg EDITION=<colour> -t registry.lab.example/public/<app>:1.0 .
    podman push registry.lab.example/public/<app>:1.0
    kubectl -n <namespace> run <app> --image=registry.lab.example/public/<app>:1.0
harmless:
  "docker build: drop": This command only helps to find the answer.
