# Preset: managed
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
printf piped | kubectl create configmap note --from-file=text=/dev/stdin --dry-run=client -o yaml | kubectl apply -f /dev/stdin
[ "$(kubectl get configmap note -o jsonpath='{.data.text}')" = piped ] || fail '/dev/stdin as a file'
server=$(kubectl config view --minify -o jsonpath='{..server}')
curl -sSk -H "Authorization: Bearer $(kubectl create token default)" "$server/api" | grep -q APIVersions || fail 'the server of the kubeconfig'
kubectl config set-context guess --cluster=kubernetes
kubectl --context guess get pods 2>&1 | grep -q 'has only: kubelab' || fail 'the name of the cluster'
ssh node-1 cat /sys/module/apparmor/parameters/enabled /sys/kernel/security/apparmor/profiles || fail 'AppArmor in /sys'
kubectl apply -f - <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: team, annotations: {pv.beta.kubernetes.io/gid: "1234"}}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /tmp}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: team}
spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: member}
spec:
  volumes: [{name: team, persistentVolumeClaim: {claimName: team}}]
  containers: [{name: id, image: busybox, command: [id, -G], volumeMounts: [{name: team, mountPath: /team}]}]
END
sleep 30; kubectl logs member | grep -qw 1234 || fail 'the group of a volume'
echo PASS
