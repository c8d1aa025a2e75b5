// Rejects all nodes while another pod uses a claim that only one pod may use.
// Models pkg/scheduler/framework/plugins/volumerestrictions. Simplified: no rules for volumes of removed in-tree
// drivers.
import { definePlugin, type Refusal, SKIP } from '../framework.ts';
import { podsOf } from '../node-info.ts';
import { nodesOf } from '../snapshot.ts';

const refusal: Refusal = {
  reasons: [
    'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  ],
  resolvable: true,
};

export const volumeRestrictions = definePlugin({
  name: 'VolumeRestrictions',
  retriedAfter: ['node-added', 'pod-removed', 'claim-changed'],
  beforeFilter: ({ claims }) => (claims === undefined || claims.rivals.length === 0 ? SKIP : { state: undefined }),
  filter: () => refusal,
  explain(_, __, { claims, snapshot }) {
    const [rival] = claims?.rivals ?? [];
    if (rival === undefined) return [];
    for (const node of nodesOf(snapshot))
      for (const { pod } of podsOf(node))
        if (pod.metadata.uid === rival.uid) return [{ type: 'claim-in-use', claim: rival.claim, blocker: pod }];
    return [];
  },
});
