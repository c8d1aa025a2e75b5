apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  containers:
    - name: shop
      image: nginx:1.27
      env:
        - name: VERSION
          value: 1.10
        - name: COUNTRY
          value: NO # Norway
