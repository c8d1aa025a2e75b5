# Preset: managed
# Right: a Job that waits for its next attempt has not failed.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl create job report --image=busybox -- sh -c 'exit 1'
sleep 25
kubectl get job report | grep Running || fail 'the state of the Job'
kubelab why | grep 'Job report has not finished' || fail "$(kubelab why)"
echo PASS
