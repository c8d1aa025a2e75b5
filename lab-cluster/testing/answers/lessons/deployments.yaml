3:
  harmless:
    "kubectl set image: change nginx": Any tag that does not exist breaks the rollout.
