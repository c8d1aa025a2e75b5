# Preset: managed
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
pod() { cat <<END
apiVersion: v1
kind: Pod
metadata: {name: $1, labels: {app: $1}}
spec:
  volumes:
    - {name: host, hostPath: {path: /tmp}}
    - {name: facts, downwardAPI: {items: [{path: cpu, resourceFieldRef: {containerName: first, resource: limits.cpu, divisor: 1m}}]}}
  initContainers: [{name: first, image: busybox, command: ["true"], resources: {limits: {cpu: 70m}}}]
  containers:
    - name: web
      image: public.ecr.aws/nginx/nginx:stable-perl
      env: [{name: CPU, valueFrom: {resourceFieldRef: {containerName: $2, resource: limits.cpu, divisor: 1m}}}]
      volumeMounts: [{name: host, mountPath: /host}, {name: facts, mountPath: /facts}]
END
}
pod site first | kubectl apply -f -
pod typo frist | kubectl apply -f -
kubectl run metrics --image=prom/prometheus
kubectl create service nodeport site --tcp=80 --node-port=31000
sleep 30
[ "$(kubectl exec site -c web -- sh -c 'echo $CPU $(cat /facts/cpu)')" = '70 70' ] || fail 'the resources of another container'
kubectl describe pod typo | grep -q 'container frist not found' || fail 'the resources of a missing container'
kubectl exec site -c web -- df -h /host 2>&1 | grep 'whole disk' || fail 'the disk of a hostPath volume'
curl -s localhost:31000 | grep -q 'Welcome to nginx' || fail 'a node port on localhost'
[ -z "$(curl -s localhost:31001 2>&1)" ] || fail 'a port of no Service'
kubectl exec metrics -- wget -qO- localhost:9090/graph | grep -q 'without its web pages' || fail 'the pages of Prometheus'

loop() { kubectl create deployment "$1" --replicas=0 --image=busybox -- sh -c "while true; do wget site; $2 done" 2>&1; }
loop early | grep estimate && fail 'a loop without an autoscaler'
kubectl autoscale deployment early --max=2
loop busy | grep estimate || fail 'a busy loop'
loop slow 'sleep 1;' | grep estimate && fail 'a slow loop'

url=https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.3.0/standard-install.yaml
kubectl apply -f $url 2>&1 | grep stand-in || fail 'the note on a stand-in'
helm create routes; mkdir routes/crds
curl -sL $url | sed 's,pull/[0-9]*,pull/1,' > routes/crds/all.yaml
helm install routes ./routes 2>&1 | grep 'add --force-conflicts' || fail 'the note on existing CRDs'
helm install routes ./routes --force-conflicts || fail 'the advice on existing CRDs'
helm ls -a 2>&1 | grep 'only Helm 3' || fail 'a flag of Helm 3'
echo PASS
