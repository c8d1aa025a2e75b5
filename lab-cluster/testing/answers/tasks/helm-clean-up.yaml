right:
  - |
    helm get values <broken> -n <first> --revision 3
    helm rollback <broken> -n <first>
    helm rollback <broken> 2 --wait -n <first>
    helm list -A
    helm uninstall <old> --keep-history -n <second>
    echo <old> > /opt/answers/release.txt
wrong:
  - replace: <broken> 2
    with: <broken> 1
