# Preset: managed
# Right: their simplest uses work.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubens kube-system && kubectl get deployment coredns || fail 'kubens'
kubectx | grep -q kubelab || fail 'kubectx'
stern coredns --no-follow | grep -q coredns- || fail 'stern'
mkdir -p top/below && tree top | grep -q below || fail 'tree'
echo 'left right' | column -t | grep -q right || fail 'column'
echo PASS
