// Rejects nodes whose kubelet lacks a feature that the pod uses, as during an upgrade.
// Models pkg/scheduler/framework/plugins/nodedeclaredfeatures.
import { featuresNeededBy } from '../../../api/core/pod/declared-features.ts';
import { definePlugin, type Refusal, SKIP } from '../framework.ts';

const refusal: Refusal = { reasons: ["node(s) didn't match Pod's required features"], resolvable: false };

export const nodeDeclaredFeatures = definePlugin<readonly string[]>({
  name: 'NodeDeclaredFeatures',
  retriedAfter: ['node-added', 'node-changed'],
  beforeFilter({ pod, release }) {
    if (release?.has('NodeDeclaredFeatures') !== true) return SKIP;
    const needed = featuresNeededBy(pod.pod.spec);
    return needed.length === 0 ? SKIP : { state: needed };
  },
  filter: (needed, { node }) =>
    needed.every((feature) => node.status.declaredFeatures?.includes(feature)) ? undefined : refusal,
});
