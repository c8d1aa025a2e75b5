# One pass for one Website: bash reconcile.sh NAME
set -e
name=$1

# 1. Read what the user wants.
site=$(kubectl get website "$name" -o json)
replicas=$(echo "$site" | jq -r .spec.replicas)
uid=$(echo "$site" | jq -r .metadata.uid)

# 2. Make it so.
kubectl apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata:
  name: $name
  labels: { made-by: website-controller }
spec:
  replicas: 1
  selector:
    matchLabels: { site: $name }
  template:
    metadata:
      labels: { site: $name }
    spec:
      containers:
        - { name: web, image: "nginx:1.27" }
END

# 3. Report what is.
ready=$(kubectl get deployment "$name" -o json | jq '.status.readyReplicas // 0')
report="{\"status\":{\"ready\":$ready}}"
