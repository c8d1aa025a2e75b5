right:
  - |
    for number in 1 2; do
      kubectl get csr <app>-$number -o jsonpath='{.spec.request}' | base64 -d | openssl req -noout -subject
    done
    kubectl certificate approve <app>-<order.good>
    kubectl certificate deny <app>-<order.bad>
    echo <colleague> > /opt/answers/user.txt
    kubectl wait csr/<app>-<order.good> --for=jsonpath='{.status.certificate}'
    kubectl get csr <app>-<order.good> -o go-template='{{.status.certificate | base64decode}}' | openssl x509 -text > /opt/answers/user.crt
harmless:
  "kubectl get: drop": This command only helps to find the answer.
