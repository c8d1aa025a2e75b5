title: Back up etcd, and read its settings
items: [cka/lifecycle]
lesson: backup-and-restore
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  colour: colour
text: |
  etcd runs on the node `control-plane`, which you reach with `ssh control-plane`.

  1. Save a snapshot of etcd as `/opt/backup/<colour>.db` on that node.
  2. Write the folder of the node in which etcd stores its data to `/opt/answers/data.txt`, on your own computer.
  3. Write the path of the certificate that etcd shows to its clients to `/opt/answers/certificate.txt`.
goals:
  - title: The snapshot is valid
    points: 3
    run: ssh -n control-plane sudo etcdutl snapshot status /opt/backup/<colour>.db
    about: /opt/backup/<colour>.db on control-plane
    wanted: a snapshot of etcd
  - title: The file names the data folder
    points: 1
    file: /opt/answers/data.txt
    is: /var/lib/etcd
    ignore: /$
  - title: The file names the certificate
    points: 1
    file: /opt/answers/certificate.txt
    is: /etc/kubernetes/pki/etcd/server.crt
solution: |
  # --data-dir is the folder, and --cert-file the certificate for clients.
  ssh control-plane 'sudo grep -E "data-dir|-file" /etc/kubernetes/manifests/etcd.yaml'
  ssh control-plane 'sudo mkdir -p /opt/backup && cd /etc/kubernetes/pki/etcd &&
    sudo etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup/<colour>.db'
  echo /var/lib/etcd > /opt/answers/data.txt
  echo /etc/kubernetes/pki/etcd/server.crt > /opt/answers/certificate.txt
explanation: |
  The manifest of etcd has all that `etcdctl` needs: the address, the authority, and a certificate with its key.
