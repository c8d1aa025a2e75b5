set -e
kubectl create deployment ledger --image=ghcr.io/example-team/ledger:4
kubectl expose deployment ledger --port 80 --target-port 7420
sleep 30
kubectl run caller --image=curlimages/curl --restart=Never --command -- curl -s http://ledger/
sleep 15
