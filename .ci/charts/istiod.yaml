namespace: istio-system
needs: [istio-base]
limit: "no mesh: pods get no sidecar, and Istio's own kinds are only stored."
