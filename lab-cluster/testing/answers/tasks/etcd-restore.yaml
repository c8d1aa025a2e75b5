right:
  - |
    ssh control-plane 'cd /etc/kubernetes/pki/etcd &&
      sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup/before-restore.db'
    ssh control-plane sudo etcdutl snapshot restore /opt/backup/nightly.db --data-dir /var/lib/etcd-<colour>
    ssh control-plane "sudo sed -i 's,/var/lib/etcd$,&-<colour>,' /etc/kubernetes/manifests/etcd.yaml"
    ssh control-plane sudo systemctl restart kubelet
