# Click Preview, and change a value.

replicas: 2

image:
  repository: nginx
  tag: "1.27"

# The text of the page.
greeting: Hello from a chart

service:
  type: ClusterIP
  port: 80
