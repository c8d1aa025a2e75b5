right:
  - |
    kubectl delete hpa shop
    kubectl set resources deploy shop --limits=cpu=200m
    kubectl autoscale deploy shop --min=2 --max=6 --cpu=60%
wrong:
  - |
    kubectl delete hpa shop
    kubectl set resources deploy shop --limits=cpu=200m
    kubectl autoscale deploy shop --min=2 --max=6
harmless:
  "kubectl set resources: change --requests": The text names no request.
