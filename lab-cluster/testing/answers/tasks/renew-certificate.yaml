right:
  - |
    ssh control-plane sudo openssl x509 -in /etc/kubernetes/pki/<certificate>.crt -noout -text | grep 'Not After' > /opt/answers/expiry.txt
    ssh control-plane sudo kubeadm certs renew <certificate>
    ssh control-plane sudo kubeadm certs check-expiration > /opt/answers/check.txt
wrong:
  - append: ssh control-plane sudo kubeadm certs renew etcd-peer
