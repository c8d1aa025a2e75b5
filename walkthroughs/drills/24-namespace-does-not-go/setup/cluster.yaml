apiVersion: v1
kind: Namespace
metadata:
  name: old
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: old
  finalizers:
    - backup.example.com/archive
data:
  mode: old
