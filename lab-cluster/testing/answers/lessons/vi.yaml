1:
  right:
    - ssh node-1 "sudo vi -c '%s/1.27/1.28/' -c wq /etc/kubernetes/manifests/web.yaml"
3:
  right:
    - ssh node-1 "sudo vi -c /readinessProbe -c 'normal 4dd' -c wq /etc/kubernetes/manifests/web.yaml"
4:
  right:
    - ssh node-1 "sudo vi -c /COLOR -c 'normal 2yyP' -c s/COLOR/SIZE/ -c +1s/blue/large/ -c wq /etc/kubernetes/manifests/web.yaml"
5:
  right:
    - ssh node-1 "sudo vi -c '/resources/,\$>>' -c wq /etc/kubernetes/manifests/web.yaml"
6:
  right:
    - ssh control-plane "KUBE_EDITOR='vi -c %s/staging/prod/g -c wq' kubectl edit configmap links"
