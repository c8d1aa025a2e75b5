title: Read the date of a certificate, and renew it
items: [cka/lifecycle]
lesson: users-and-certificates
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  certificate: [apiserver, apiserver-kubelet-client, apiserver-etcd-client]
start: |
  ssh control-plane cat /etc/kubernetes/pki/<certificate>.crt > /var/tmp/.old.crt
  ssh control-plane 'cd /etc/kubernetes; sudo md5sum *.conf pki/*.crt pki/etcd/*.crt' | grep -v /<certificate>.crt > /var/tmp/.others
text: |
  On the node `control-plane`, which you reach with `ssh control-plane`:

  1. Find out when the certificate `<certificate>` expires. Write the date, as `openssl` prints it, to `/opt/answers/expiry.txt` on
     your own computer.
  2. Then renew this certificate with kubeadm, and no other.
  3. Write the output of kubeadm's check of all expiry dates to `/opt/answers/check.txt`.
goals:
  - title: The file has the old date
    points: 2
    file: /opt/answers/expiry.txt
    sameAs: openssl x509 -in /var/tmp/.old.crt -noout -enddate
    ignore: ^(notAfter=|Not After ?:|notBefore=.*|Not Before ?:.*|Validity)
  - title: Only this certificate is new
    points: 3
    all:
      - run: |
          ssh -n control-plane sudo cat /etc/kubernetes/pki/<certificate>.crt > /tmp/new.crt
          if cmp -s /tmp/new.crt /var/tmp/.old.crt; then echo the old certificate; exit; fi
          openssl x509 -in /tmp/new.crt -noout -checkend 86400 > /dev/null && echo a renewed certificate
        about: <certificate>.crt on control-plane
        is: a renewed certificate
      - run: |
          ssh -n control-plane 'cd /etc/kubernetes; sudo md5sum *.conf pki/*.crt pki/etcd/*.crt' | grep -v /<certificate>.crt |
            grep -vFf /var/tmp/.others | awk '{ print $2 }'
        about: the other certificates that have changed
        is: ""
  - title: The file has the check
    points: 1
    file: /opt/answers/check.txt
    contains: [RESIDUAL TIME, <certificate>]
solution: |
  ssh control-plane sudo openssl x509 -in /etc/kubernetes/pki/<certificate>.crt -noout -enddate > /opt/answers/expiry.txt
  ssh control-plane sudo kubeadm certs renew <certificate>
  ssh control-plane sudo kubeadm certs check-expiration > /opt/answers/check.txt
explanation: |
  kubeadm's certificates last a year, and each upgrade renews them. After a renewal, restart the component that uses the certificate.
