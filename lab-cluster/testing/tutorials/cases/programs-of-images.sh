# Right: a probe cannot run without its program, MySQL says that it does not replicate, and an old busybox searches names with dots.
# For the simulated terminal only, never for a real shell.
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q -e "$1" || { echo "FAIL: $2: $said"; failed=1; }; }
kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: ledger}
spec:
  containers:
    - name: db
      image: mysql:8.4
      args: [--server-id=2]
      env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "yes"}]
      readinessProbe: {exec: {command: [mysqladmin, ping]}, periodSeconds: 3}
END
kubectl run old --image=gcr.io/google-containers/busybox -- sleep 600
says 'condition met' 'kubectl wait --for=condition=Ready pod/ledger --timeout=90s'
says 'does not simulate replication' 'kubectl exec ledger -- mysql -e "USE accounts"'
kubectl exec ledger -- mv /usr/bin/mysqladmin /tmp/
says 'probe errored.*mysqladmin' 'sleep 10; kubectl describe pod ledger'
kubectl exec ledger -- mv /tmp/mysqladmin /usr/bin/
says 'is alive' 'kubectl exec ledger -- mysqladmin ping'
says '^Name: *kube-dns.kube-system' 'kubectl exec old -- nslookup kube-dns.kube-system'
[ -z "$failed" ] && echo PASS
