5:
  harmless:
    "memory: drop": The variable only helps to find the pod.
