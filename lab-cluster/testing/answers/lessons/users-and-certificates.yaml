1:
  harmless:
    "openssl: change /CN": Goals cannot read the subject of a request. Task 4 tests it, and has a hint for it.
4:
  right:
    - replace: "whoami"
      with: "whoami -o yaml"
  harmless:
    "kubectl config set-credentials: drop --embed-certs": A kubeconfig may also refer to the files.
5:
  wrong:
    - kubectl create rolebinding all --clusterrole=view --group=system:authenticated
