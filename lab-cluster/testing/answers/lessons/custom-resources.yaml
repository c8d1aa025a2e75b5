3:
  harmless:
    "kubectl patch: change spec.replicas": Every number above 5 shows the rejection.
4:
  harmless:
    "vi: change x-kubernetes-validations.message": The wording of the message does not change the rule.
    "kubectl patch: change spec.domain": Every other domain shows the rejection.
5:
  wrong:
    - kubectl get websites -o custom-columns=NAME:.metadata.name,REPLICAS:.spec.replicas
