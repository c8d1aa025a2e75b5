apiVersion: v2
name: note
version: 0.1.0
appVersion: "1.0"
description: One ConfigMap, and any other objects
