right:
  - |
    ssh control-plane <<'END'
    mv /etc/kubernetes/manifests/etcd.yaml /root/
    sleep 30
    mv /var/lib/etcd /var/lib/etcd.old
    etcdutl snapshot restore /opt/backups/tuesday.db --data-dir /var/lib/etcd
    mv /root/etcd.yaml /etc/kubernetes/manifests/
    END
wrong:
  - replace: "tuesday.db"
    with: "monday.db"
