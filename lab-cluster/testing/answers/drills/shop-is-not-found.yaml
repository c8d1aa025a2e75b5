right:
  - |
    kubectl delete ingress shop
    kubectl create ingress shop --rule='shop.example/*=shop:8080'
wrong:
  - |
    kubectl delete ingress shop
    kubectl create ingress shop --rule='shop.example/=shop:8080'
  - |
    kubectl delete ingress shop
    kubectl create ingress shop --rule='shop.example/shop*=shop:8080'
