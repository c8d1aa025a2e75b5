right:
  - |
    echo /run/containerd/containerd.sock > /opt/answers/runtime.txt
    ssh <node> find /etc/cni/net.d -type f | head -1 > /opt/answers/cni.txt
    kubectl apply -f - <<'END'
    apiVersion: node.k8s.io/v1
    kind: RuntimeClass
    metadata: { name: <colour> }
    handler: runc
    END
    kubectl -n <namespace> run <app> --image=nginx:1.27 --overrides='{"spec":{"runtimeClassName":"<colour>"}}'
