1:
  harmless:
    "kubectl create job: change --image": The task asks for a Job that completes, and any version does.
