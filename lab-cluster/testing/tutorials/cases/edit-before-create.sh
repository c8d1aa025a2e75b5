# Right: kubectl creates what the editor has saved, and knows that --applyset is a real flag.
# For the simulated terminal only, never for a real shell.
says() { said=$(eval "$2" 2>&1); echo "$said" | grep -q -e "$1" || { echo "FAIL: $2: $said"; failed=1; }; }
kubectl create configmap fruit --from-literal=best=plum --dry-run=client -o yaml > fruit.yaml
says 'no changes made' 'KUBE_EDITOR=true kubectl create --edit -f fruit.yaml'
says 'file was empty' 'KUBE_EDITOR="sed -i d" kubectl create --edit -f fruit.yaml'
says 'fruit created' 'KUBE_EDITOR="sed -i s/plum/pear/" kubectl create --edit -f fruit.yaml'
says 'best: pear' 'kubectl get configmap fruit -o yaml'
says 'not simulated' 'kubectl apply -f fruit.yaml --prune --applyset=basket'
[ -z "$failed" ] && echo PASS
