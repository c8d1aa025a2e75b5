// Pods on living machines have failed while a pod of the cluster's DNS was dead. The cluster may be the reason.
import type { Pod } from '../../../api/core/pod/types.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { safe } from '../../../base/text/repair-harm.ts';

const words = defineWording({
  onDeadNode: () => ({
    because: "its other pods failed while a pod of the cluster's DNS was on a dead node",
    advice: safe('Check whether its probes depend on DNS'),
  }),
});

export const lostDns = defineCause({
  name: 'lost-dns',
  verdict: 'not-judged',
  explain(symptom, run) {
    if (!isLoss(symptom, 'no-pods', 'closed')) return undefined;
    const servers = run.store.listAt<Pod>('pods').filter(({ metadata }) => metadata.labels?.['k8s-app'] === 'kube-dns');
    if (!servers.some(({ spec }) => run.deadNodes.has(spec.nodeName ?? ''))) return undefined;
    return words.onDeadNode();
  },
});
