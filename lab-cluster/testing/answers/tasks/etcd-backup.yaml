right:
  - |
    ssh control-plane 'sudo grep -E "data-dir|-file" /etc/kubernetes/manifests/etcd.yaml'
    ssh control-plane 'sudo mkdir -p /opt/backup && cd /etc/kubernetes/pki/etcd &&
      sudo etcdctl --endpoints=https://10.0.0.10:2379 --cacert ca.crt --cert ../apiserver-etcd-client.crt --key ../apiserver-etcd-client.key snapshot save /opt/backup/<colour>.db'
    echo /var/lib/etcd/ > /opt/answers/data.txt
    echo /etc/kubernetes/pki/etcd/server.crt > /opt/answers/certificate.txt
