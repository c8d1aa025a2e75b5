right:
  - |
    kubectl delete cronjob cleanup
    kubectl create cronjob cleanup --image=debian:12 --schedule='00 02 * * *' -- bash -c 'echo cleaned up'
    kubectl create job now --from=cronjob/cleanup
wrong:
  - replace: "proof --from=cronjob/cleanup"
    with: "proof --image=busybox:1.37 -- echo cleaned up"
harmless:
  "kubectl edit: drop suspend": The default is false.
