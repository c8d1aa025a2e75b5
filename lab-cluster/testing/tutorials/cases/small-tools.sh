# Right: find prints only /workspace/a/b; scp creates /tmp/new/b/f; sysctl prints the node's value.
# For the simulated terminal only, never for a real shell.
shows() { said=$(cat); [ "$said" = "$1" ] || { echo "FAIL: $said"; exit 1; }; }
set -e
mkdir -p a/b; touch a/b/f
find a -name f -execdir pwd \; | shows /workspace/a/b
scp -r a/. node-1:/tmp/new; ssh node-1 find /tmp/new -type f | shows /tmp/new/b/f
kubectl debug node/node-1 -i -q --profile=sysadmin --image=busybox -- chroot /host sysctl net.ipv4.ip_forward </dev/null | shows 'net.ipv4.ip_forward = 1'
kubectl get namespace default -o json | python3 -c 'import json, sys; print(json.load(sys.stdin)["kind"])' | shows Namespace
echo PASS
