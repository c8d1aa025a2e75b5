1:
  right:
    - podman run docker.io/library/hello-world
6:
  harmless:
    "kubectl run: change --image": The task asks for a running database, and any version does.
    "kubectl run: change --env": Any password lets the database start.
