# The application of Kubernetes: Up and Running. Its removal is reported in kubernetes-up-and-running/kuard#60.
image: gcr.io/kuar-demo/kuard-amd64
withdrawn: Use another web server on port 8080, such as gcr.io/google-samples/hello-app:1.0
