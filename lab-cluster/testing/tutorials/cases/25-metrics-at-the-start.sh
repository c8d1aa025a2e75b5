# Preset: managed
# Right: the add-ons of the preset are ready at the first prompt.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
kubectl top nodes | grep -q node-1 || fail 'no metrics'
echo PASS
