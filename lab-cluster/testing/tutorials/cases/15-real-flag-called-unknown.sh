# Preset: managed
# Right: each works, or its message says that kubelab does not simulate it.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create configmap note --dry-run=client -o yaml > note.yaml
export KUBE_EDITOR='sed -i s/note/memo/'
wrong=
for line in 'kubectl create -f note.yaml --edit' 'timeout 2 kubectl proxy --accept-hosts=localhost' 'curl -s --tls-max 1.2 https://example.com'; do
  $line 2>&1 | grep unknown && wrong="$wrong [$line]"
done
[ -z "$wrong" ] || fail "$wrong"
echo PASS
