replicas: 1
image: nginx:1.27
migration: "true"
check: echo fine
