// Actions whose point is what the client does.
import { CLIENT, type TaughtActions, WEB } from '../../fixtures/flow-actions.ts';

export const CLIENT_ACTIONS: TaughtActions = {
  'describe also reads Events': { setup: CLIENT, action: 'kubectl describe pod client', says: ['also read events'] },
  'a history comes from ReplicaSets': {
    setup: WEB,
    action: 'kubectl rollout history deploy/web',
    says: ['also read replicasets'],
  },
  'an unchanged apply only reads': {
    isQuick: true,
    setup: 'kubectl apply -f first-app.yaml',
    action: 'kubectl apply -f first-app.yaml',
    says: ['sent no change'],
  },
  'the reads of an apply that writes are no action': {
    setup: 'kubectl apply -f first-app.yaml; kubectl scale deploy --all --replicas=1',
    action: 'kubectl apply -f first-app.yaml',
    says: ['stored the changed Deployment'],
  },
  'a Job from a CronJob is a copy': {
    hasGoldenFile: true,
    setup: "kubectl create cronjob report --image=busybox --schedule='0 5 * * *' -- true",
    action: 'kubectl create job now --from=cronjob/report',
    says: ['a copy of the template of CronJob report'],
  },
  'a rollback is a new revision': {
    setup: 'helm install hello charts/greeter; helm upgrade hello charts/greeter',
    action: 'helm rollback hello 1',
    says: ['reuses earlier manifests as revision 3'],
  },
  'a generated name has a hash': {
    isQuick: true,
    setup: "mkdir site; echo 'configMapGenerator: [{name: colours, literals: [sky=blue]}]' > site/kustomization.yaml",
    action: 'kubectl apply -k site',
    says: [/ConfigMap colours-\w+ ends in a hash/],
  },
  'a drain needs a flag for a pod without a controller': {
    setup: CLIENT,
    action: 'kubectl drain $(kubectl get pod client -o jsonpath={.spec.nodeName}) --ignore-daemonsets',
    has: [/refuses .* without --force \(client has no controller\)/],
  },
};
