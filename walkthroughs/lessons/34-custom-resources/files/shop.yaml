apiVersion: lab.example/v1
kind: Website
metadata:
  name: shop
spec:
  domain: shop.example
