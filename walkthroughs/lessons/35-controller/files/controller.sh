# Starts a pass whenever a Website or its Deployment changes. Ctrl+C ends it.
echo "The controller is watching."
{
  kubectl get websites --watch -o name &
  kubectl get deployments -l made-by=website-controller --watch -o name
} | while read -r changed; do
  echo "changed: $changed"
  bash reconcile.sh "${changed#*/}"
done
