right:
  - |
    echo <component>-control-plane > /opt/answers/component.txt
    ssh control-plane sudo cat /etc/kubernetes/manifests/<component>.yaml | sed 's/^ containers/ &/' > repaired.yaml
    scp repaired.yaml control-plane:/etc/kubernetes/manifests/<component>.yaml
    ssh control-plane sudo systemctl restart kubelet
wrong:
  - replace: echo <component>
    with: printf 'kube-scheduler\nkube-controller-manager\n'
