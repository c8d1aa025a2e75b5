# Gets a client certificate for USER_NAME from the cluster, and can make its own kubectl use it.
image: kiamol/ch17-user-cert-generator
describedTags: [latest]
sizeMB: 20
contents: busybox
args: command
command: [/start.sh]
tools: [openssl, kubectl, jq]
workingDir: /certs
env: { USER_NAME: reader@kiamol.net, GROUP: kiamol }
files:
  /certs/: ""
  /start.sh: |
    #!/bin/sh
    openssl req -newkey rsa:2048 -nodes -subj "/O=$GROUP/CN=$USER_NAME" -keyout user.key -out user.csr 2> /dev/null
    kubectl apply -f - << END
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: { name: "$USER_NAME" }
    spec:
      signerName: kubernetes.io/kube-apiserver-client
      usages: [client auth]
      request: $(base64 user.csr | tr -d '\n')
    END
    kubectl certificate approve "$USER_NAME"
    sleep 1
    kubectl get csr "$USER_NAME" -o 'jsonpath={.status.certificate}' | base64 -d > user.crt
    echo "The key and the certificate of $USER_NAME are /certs/user.key and /certs/user.crt"
    account=/var/run/secrets/kubernetes.io/serviceaccount
    {
      kubectl config set-cluster default --server https://kubernetes.default.svc --certificate-authority $account/ca.crt
      kubectl config set-credentials user --token "$(cat $account/token)"
      kubectl config set-context default --cluster default --user user
      kubectl config use-context default
    } > /dev/null
    if [ -n "$SET_CONTEXT" ]; then
      kubectl config set-credentials "$USER_NAME" --client-key user.key --client-certificate user.crt --embed-certs
      kubectl config set-context "$USER_NAME" --cluster default --user "$USER_NAME"
      kubectl config use-context "$USER_NAME"
    fi
    [ -z "$PRINT_CERTS" ] || exec cat user.key user.crt
    sleep infinity
