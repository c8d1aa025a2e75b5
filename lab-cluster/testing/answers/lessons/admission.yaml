3:
  harmless:
    "vi: drop privileged": The default is false.
5:
  harmless:
    "kubectl create deployment: change --image": The policy looks only at the replicas.
    "kubectl create deployment: change --replicas": Any number above 5 breaks the rule.
