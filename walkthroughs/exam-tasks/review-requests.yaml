title: Approve one certificate request, and deny another
items: [cka/rbac]
lesson: users-and-certificates
minutes: 6
cluster: { kubernetes: "1.37" }
values:
  app: app
  person: person
  colleague: person
  order: [{ good: 1, bad: 2 }, { good: 2, bad: 1 }]
start: |
  request() {
    openssl ecparam -name prime256v1 -genkey -noout -out /tmp/key
    kubectl create -f - <<END
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: { name: <app>-$1 }
  spec:
    signerName: kubernetes.io/kube-apiserver-client
    usages: [client auth]
    request: $(openssl req -new -key /tmp/key -subj $2 | base64 -w0)
  END
    rm /tmp/key
  }
  request <order.good> /CN=<person>/O=developers
  request <order.bad> /CN=<colleague>/O=kubeadm:cluster-admins
text: |
  Two CertificateSigningRequests whose names begin with `<app>` wait for a decision.

  1. Approve the one that asks only for the group `developers`, and deny the other.
  2. The denied request asks for a user name. Write it to `/opt/answers/user.txt`.
  3. Write the issued certificate to `/opt/answers/user.crt`, in PEM format.
goals:
  - title: Each request has its decision
    points: 2
    all:
      - { object: csr/<app>-<order.good>, condition: Approved }
      - { object: csr/<app>-<order.bad>, condition: Denied }
  - title: The file names the user, the CN in the decoded spec.request
    points: 1
    file: /opt/answers/user.txt
    is: <colleague>
  - title: The file has the certificate
    points: 1
    all:
      - { file: /opt/answers/user.crt, contains: BEGIN CERTIFICATE- }
      - run: openssl x509 -in /opt/answers/user.crt
        about: the certificate in /opt/answers/user.crt
        sameAs: kubectl get csr <app>-<order.good> -o jsonpath='{.status.certificate}' | base64 -d
solution: |
  # In the subject of a request, CN is the user and O a group.
  for number in 1 2; do
    kubectl get csr <app>-$number -o jsonpath='{.spec.request}' | base64 -d | openssl req -noout -subject
  done
  kubectl certificate approve <app>-<order.good>
  kubectl certificate deny <app>-<order.bad>
  echo <colleague> > /opt/answers/user.txt
  kubectl wait csr/<app>-<order.good> --for=jsonpath='{.status.certificate}'
  kubectl get csr <app>-<order.good> -o jsonpath='{.status.certificate}' | base64 -d > /opt/answers/user.crt
explanation: |
  The requestor of a CertificateSigningRequest is not its subject. Decode the request before you approve it: a group in it can be
  that of the administrators.
