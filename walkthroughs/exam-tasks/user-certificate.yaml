title: Give a new user a certificate and a context
items: [cka/rbac, ckad/access]
lesson: users-and-certificates
minutes: 10
cluster: { kubernetes: "1.37" }
values:
  namespace: namespace
  person: person
  colour: colour
start: |
  kubectl create namespace <namespace>
  mkdir -p /opt/course
  openssl ecparam -name prime256v1 -genkey -noout -out /opt/course/<person>.key
text: |
  `/opt/course/<person>.key` is the private key of a new colleague.

  1. Let the cluster sign a client certificate for the user `<person>` in the group `<colour>`. Use a CertificateSigningRequest with
     the name `<person>`.
  2. Let the group `get` and `list` pods in the namespace `<namespace>`, and nothing else.
  3. Add the user and the context `<person>` to `~/.kube/config`. Do not make it the current context.
goals:
  - title: The request is signed
    points: 2
    all:
      - object: csr/<person>
        has: { spec: { signerName: kubernetes.io/kube-apiserver-client } }
        where: has(object.status.certificate)
        wanted: an approved request with a certificate
      - run: kubectl get csr <person> -o jsonpath='{.status.certificate}' | base64 -d | openssl x509 -noout -pubkey
        about: the public key of the certificate, which must belong to <person>.key
        sameAs: openssl pkey -in /opt/course/<person>.key -pubout
  - title: The group only reads pods
    points: 2
    all:
      - { can: list, resource: pods, namespace: <namespace>, as: a member of <colour>, groups: [<colour>] }
      - { can: get, resource: pods, namespace: <namespace>, as: a member of <colour>, groups: [<colour>] }
      - { mayOnly: [get, list], resources: [pods], namespace: <namespace>, as: a member of <colour>, groups: [<colour>] }
      - { mayOnly: [get, list], resources: [pods], namespace: <namespace>, as: <person> }
  - title: The context logs in as the user, and is not the current one
    points: 2
    all:
      - run: |
          kubectl --kubeconfig ~/.kube/config --context <person> auth whoami -o jsonpath='{.status.userInfo.username} {.status.userInfo.groups[*]}'
        about: the user and the groups with which the context <person> logs in
        is: <person> <colour>
        ignore: system:authenticated
      - run: kubectl --kubeconfig ~/.kube/config config current-context
        about: the current context
        lacks: <person>
solution: |
  cd /opt/course
  openssl req -new -key <person>.key -subj /CN=<person>/O=<colour> -out <person>.csr
  kubectl apply -f - <<END
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: { name: <person> }
  spec:
    signerName: kubernetes.io/kube-apiserver-client
    usages: [client auth]
    request: $(base64 -w0 <person>.csr)
  END
  kubectl certificate approve <person>
  kubectl wait csr/<person> --for=jsonpath='{.status.certificate}'
  kubectl get csr <person> -o jsonpath='{.status.certificate}' | base64 -d > <person>.crt
  kubectl -n <namespace> create role pod-reader --verb=get,list --resource=pods
  kubectl -n <namespace> create rolebinding pod-reader --role=pod-reader --group=<colour>
  kubectl config set-credentials <person> --client-key=<person>.key --client-certificate=<person>.crt --embed-certs
  kubectl config set-context <person> --user=<person> --cluster=$(kubectl config view --minify -o jsonpath='{.clusters[0].name}')
explanation: |
  Kubernetes stores no users. The common name of a certificate is the user, and each organisation in it is a group.
