apiVersion: v1
kind: Namespace # a namespace for the application
 name: my-project-dev

apiVersion: apps/v1
kind: Deployment # runs the pods
  name: my-app-deployment # its name
  replicas: 3
  selector: # which pods belong to it
   matchLabels:
    app: my-app # the label of the pods
  template: # what each pod looks like
    labels:
     app: my-app
    - name: echo-container
      image: k8s.gcr.io/echoserver:1.4 # a small web server
      - containerPort: 8080

# The Service belongs in a document of its own.

apiVersion: v1
kind: Service # one address for the pods
  name: my-app-service # its name in DNS
    app: my-app # the label of the pods
    - protocol: http
      port: 80
      targetPort: 8080
