# Preset: kubeadm
# Right: they work, or the message names ssh. Much material assumes a shell on the control plane.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
for line in 'kubeadm token list' 'systemctl is-active kubelet' 'journalctl -u kubelet -n 1'; do
  said=$($line 2>&1) || echo "$said" | grep -q 'ssh ' || fail "$said"
done
echo PASS
