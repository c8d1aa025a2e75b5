set -e
probe() { echo "{\"spec\":{\"containers\":[{\"name\":\"$1\",\"readinessProbe\":{\"exec\":{\"command\":$2}}}]}}"; }
kubectl run plain --image=nginx --env=A=a --override-type=strategic --overrides="$(probe plain '["test","$(A)","=","a"]')"
kubectl run db --image=postgres:16 --env=POSTGRES_PASSWORD=demo --override-type=strategic --overrides="$(probe db '["pg_isready","surplus"]')"
kubectl run random --image=python:3.12-slim --restart=Never --command -- python -c 'import os; print(os.urandom(2000000)[0])'
kubectl run wide --image=busybox:1.36 --restart=Never --command -- sh -c 'printf %2000000s x > /dev/null'
sleep 40
