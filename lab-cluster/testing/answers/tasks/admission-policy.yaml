right:
  - |
    kubectl get validatingadmissionpolicies -o name > /opt/answers/policy.txt
    kubectl -n <namespace> create deployment <app> --image=nginx:1.27 --dry-run=client -o yaml | kubectl label --local -f - <rule.label>=<word> -o yaml | kubectl create -f -
    kubectl -n <namespace> scale deployment <app> --replicas=<rule.most>
harmless:
  "kubectl apply: drop": This command only helps to find the answer.
