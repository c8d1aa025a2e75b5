# Preset: managed
# Right: the commands that "kubelab why" prints repair the problem.
# For the simulated terminal only, never for a real shell.
fail() { echo "FAIL: $*"; exit 1; }
follow() { kubelab why "$@" 2>&1 | tee /tmp/answer | grep '^      kube' > /tmp/repair || fail "no command: $(cat /tmp/answer)"; . /tmp/repair; sleep 70; }
kubectl create deployment till --image=nginx:1.27
kubectl expose deployment till --port=80
kubectl create ingress till --rule='/*=till:80'
sleep 20
follow ingress/till
curl -sS "http://$(kubectl get ingress till -o jsonpath='{..ingress[0].ip}')" | grep 'Welcome to nginx' || fail 'a request through the Ingress'

kubectl set image deployment/till nginx=nginx:1.277; sleep 20
kubectl set image deployment/till nginx=nginx:1.278; sleep 20
follow deployment/till
kubectl get deployment till -o wide | grep 'nginx:1.27 ' || fail 'a rollback past two bad releases'
kubectl patch deployment till -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["sh","-c","sleep 5; exit 1"]}]}}}}'; sleep 80
follow deployment/till
kubelab why deployment/till | grep '1 of 1 pod ready' || fail 'a rollback of a finished rollout'

kubectl create configmap paint --from-literal=COLOUR=red
kubectl set env deployment/till --from=configmap/paint; sleep 40
kubectl patch configmap paint -p '{"data":{"COLOUR":"blue"}}'
follow deployment/till
kubectl exec deployment/till -- env | grep COLOUR=blue || fail 'a restart'

kubectl create deployment db --image=nginx:1.27 --dry-run=client -o yaml | sed 's/Deployment/StatefulSet/; /strategy/d' | kubectl apply -f -; sleep 20
kubectl set image statefulset/db nginx=nginx:1.277; sleep 40
follow statefulset/db
kubelab why statefulset/db | grep '1 of 1 pod ready' || fail 'a rollback of a StatefulSet'

kubelab component kube-scheduler stop
kubectl create deployment typo --image=nginx:1.277; sleep 5
follow deployment/typo
kubectl set image deployment/typo nginx=nginx:1.278; sleep 20
kubelab why deployment/typo | grep 'Roll back' && fail 'no revision has worked'
kubectl get pods | grep Pending && fail 'the scheduler'

follow deployment/till -n shop
kubectl get namespace shop || fail 'the namespace'
echo PASS
