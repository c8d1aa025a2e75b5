// The help of `kubelab what-if`, for the real command and for the simulated shell.

export const WHAT_IF_USAGE = `kubelab what-if FILE… | --repair KIND/NAME [--format text|json] [--namespace NAME] [--kubeconfig FILE] [--context NAME]

Shows what an edit would do before you apply it. One copy of the cluster of "kubelab serve" gets the edit, another one doesn't,
and both get the same requests. The edited copy then runs until it fails or until nothing is left to happen. The command prints
what gets better, what gets worse, and why something still fails. Your cluster does not change. Ctrl+C cancels the run.

  FILE               a manifest, a folder of manifests, or an overlay. The copy gets them as with kubectl apply
  --repair KIND/NAME tries the edit that kubelab proposes for this broken object, for example deployment/web
  --format FORMAT    text (default) or json
  --namespace NAME   the namespace of objects that name none, also -n (default: that of the context)
  --kubeconfig FILE  the kubeconfig of the cluster (default: the files of KUBECONFIG, or ~/.kube/config)
  --context NAME     context in the kubeconfig (default: the current one)

Exits with 0 if the copy ends healthy and nothing got worse, with 1 if not or after an error, and with 2 if that cannot be
judged, as with an image that kubelab doesn't know.`;
