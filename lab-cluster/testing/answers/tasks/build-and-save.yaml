right:
  - |
    echo 'ENV THEME="<colour>"' >> /opt/<app>/Dockerfile
    podman build -t draft /opt/<app>
    podman tag draft localhost/<app>:<version>.0
    podman save --format=oci-archive <app>:<version>.0 > /opt/answers/<app>.tar
    podman run --name once <app>:<version>.0 | tee /opt/answers/output.txt
wrong:
  - replace: --format oci-archive
    with: ""
harmless:
  "podman run: drop --rm": The text does not ask to remove the container.
