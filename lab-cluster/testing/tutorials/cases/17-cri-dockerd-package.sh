# Preset: kubeadm
# Right: a stand-in package installs the unit cri-docker.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
ssh node-1 wget -q -O /tmp/shim.deb https://github.com/Mirantis/cri-dockerd/releases/download/v0.3.16/cri-dockerd_0.3.16.3-0.ubuntu-jammy_amd64.deb || fail 'the download'
ssh node-1 dpkg -i /tmp/shim.deb || fail 'dpkg'
ssh node-1 systemctl enable cri-docker.service || fail 'the unit'
echo PASS
