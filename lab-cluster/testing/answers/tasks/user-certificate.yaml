right:
  - |
    cd /opt/course
    openssl req -new -key <person>.key -subj /O=<colour>/CN=<person> -out <person>.csr
    kubectl apply -f - <<END
    apiVersion: certificates.k8s.io/v1
    kind: CertificateSigningRequest
    metadata: { name: <person> }
    spec:
      signerName: kubernetes.io/kube-apiserver-client
      usages: [digital signature, client auth]
      expirationSeconds: 86400
      request: $(base64 -w0 <person>.csr)
    END
    kubectl certificate approve <person>
    kubectl wait csr/<person> --for=jsonpath='{.status.certificate}'
    kubectl get csr <person> -o jsonpath='{.status.certificate}' | base64 -d > <person>.crt
    kubectl -n <namespace> create role pod-reader --verb=get,list --resource=pods
    kubectl -n <namespace> create rolebinding pod-reader --role=pod-reader --group=<colour>
    kubectl config set-credentials <person> --client-key=<person>.key --client-certificate=<person>.crt
    kubectl config set-context <person> --user=<person> --namespace=<namespace> --cluster=$(kubectl config view --minify -o jsonpath='{.clusters[0].name}')
wrong:
  - append: kubectl config use-context <person>
harmless:
  "kubectl config set-credentials: drop --embed-certs": A kubeconfig may also name the files.
  "kubectl config set-context: drop --minify": The kubeconfig has only one cluster.
