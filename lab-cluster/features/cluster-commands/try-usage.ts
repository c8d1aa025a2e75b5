// The help of `kubelab try`, for the real command and for the simulated shell.
import { AS_IN_CONFIG, RELEASE_SYNOPSIS, releaseUsage } from './release-arguments.ts';

export const TRY_USAGE = `kubelab try [FOLDER…] [--all] [--format FORMAT] [--ignore NAMES] [--seed N] [--images DIR]
  [--values FILE] [--set KEY=VALUE] [--release NAME] [--namespace NAME] [--commands FOR]
  ${RELEASE_SYNOPSIS}

Finds the manifests, Helm charts, overlays and Dockerfiles in a folder, checks them, and runs them in a new simulated cluster.
Stand-ins take the place of what your cluster must already have, such as Secrets and classes. Then it sends a request to each
entry, and prints one screen: what runs, what is wrong, which questions are open, and what your cluster needs.

  FOLDER            a folder, a file, a chart or an overlay (default: the working folder)
  --all             print everything, not only what fits on one screen
  --format FORMAT   text (default) or json
  --ignore NAMES    accept these mistakes and warnings, with commas between them: NAME, or NAME:OBJECT for one object
  --commands FOR    also print the commands that deploy it to a real cluster: FOR is kind, minikube or registry
  --seed N          another seed gives another history (default: 1)
  --images DIR      a folder of image files that describe your own images
  --namespace NAME  the namespace of objects that name none; short: -n NAME (default: default)
  --values FILE     values on top of the chart's own; short: -f FILE. Repeat it for several files
  --set KEY=VALUE   a value on top of those, as in helm. Repeat it for several values
  --release NAME    the name of the release (default: that of the chart's folder)
${releaseUsage(20, AS_IN_CONFIG)}

Exits with 0 if the wiring holds, with 1 if something is broken or after an error, and with 2 if questions are open.`;
