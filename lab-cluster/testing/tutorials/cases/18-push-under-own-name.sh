# Preset: managed
# Right: the simulated registry also takes names of the form USER/IMAGE, and says that nothing left the computer.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
printf 'FROM nginx:1.27\nENV FLAVOUR=plum\n' > Dockerfile
docker build -q -t learner/plum:1 . && docker push learner/plum:1 || fail 'the push'
kubectl run plum --image=learner/plum:1 && kubectl wait --for=condition=Ready pod/plum --timeout=60s || fail 'the pull'
[ "$(kubectl exec plum -- printenv FLAVOUR)" = plum ] || fail 'another image runs'
echo PASS
