4:
  right:
    - replace: "whoami"
      with: "whoami -o yaml"
5:
  wrong:
    - kubectl create rolebinding all --clusterrole=view --group=system:authenticated
