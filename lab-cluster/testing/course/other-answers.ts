// Right answers that take another way than the solution, by lesson and number of the task. `respell.ts` makes those of the other tasks.

export const otherAnswers: Readonly<Record<string, Readonly<Record<number, string>>>> = {
  'lessons/01-what-a-cluster-is': { 1: "kubectl get nodes -o json | jq -r '.items[].metadata.name'" },
  'lessons/02-first-pod': { 3: 'kubectl get events | grep "Successfully assigned default/hello"', 5: 'kubectl run cache --image=redis' },
  'lessons/06-services': { 2: 'kubectl exec client -- sh -c \'for i in 1 2 3; do curl -s web | grep "Hostname: web-"; echo; done\'' },
  'lessons/07-dns': { 3: "echo 'curl -s cart.shop.svc.cluster.local' | kubectl exec -i client -- sh" },
  'lessons/08-pod-network': { 1: "kubectl get nodes -o jsonpath='{.items[*].spec.podCIDR}'" },
  'lessons/09-load-balancers': { 2: 'sleep 2; wget -qO- 10.0.1.2:30080' },
  'lessons/12-configmaps-and-secrets': { 6: "kubectl get secret login -o go-template='{{.data.PASSWORD | base64decode}}'" },
  'lessons/21-rbac': { 3: 'kubectl create rolebinding jane --role=reader --user jane' },
  'lessons/26-kubelet': { 1: 'crictl --node node-1 ps' },
  'lessons/29-quorum': { 4: 'kubelab component etcd-1 start; sleep 8; kubectl get cm today' },
  'lessons/37-fast-kubectl': {
    1: 'kubectl create deploy web --image nginx:1.27 --replicas 2 --dry-run=client -oyaml > web.yaml; kubectl apply -f web.yaml',
    4: "kubectl get pods -n shop -o json | jq -r '.items[].spec.containers[].image'",
  },
  'lessons/47-kustomize': {
    1: 'kustomize build staging | kubectl apply -f -',
    2: `cd production; kustomize edit set namespace production; kustomize edit set replicas web=3
      kustomize edit set image nginx:1.28; kubectl apply -k .; cd ..`,
  },
  'lessons/46-charts': { 1: 'helm upgrade --install greeter greeter/' },
  'drills/01-shop-does-not-start': { 1: "kubectl get deploy shop -o yaml | sed 's/ngnix/nginx/' | kubectl replace -f -" },
  'drills/05-nothing-is-scheduled': { 1: "ssh control-plane 'cd /etc/kubernetes; cp kube-scheduler.yaml manifests/'" },
  'drills/07-worker-dies-silently': { 1: 'kubectl set resources deploy/worker --limits=memory=512Mi' },
  'drills/09-search-finds-no-node': { 1: "kubectl get deploy search -o yaml | sed 's/disktype: /disk: /' | kubectl replace -f -" },
  'drills/13-service-refuses': { 1: 'kubectl set selector service web app=web' },
  'drills/14-api-refuses': { 1: 'kubectl delete service api; kubectl expose deployment api --port=80 --target-port=8080' },
  'drills/22-pipeline-is-forbidden': {
    1: `kubectl create role patcher -n shop --verb=get,list,patch --resource=deployments
      kubectl create rolebinding patcher -n shop --role=patcher --serviceaccount=ci:deployer`,
  },
  'drills/28-app-stays-in-init': { 1: 'kubectl create service clusterip database --tcp=6379; kubectl set selector svc database app=db' },
  'drills/35-every-request-times-out': { 1: 'kubelab machine etcd-1 on; sleep 10; kubelab component etcd-2 start' },
};
