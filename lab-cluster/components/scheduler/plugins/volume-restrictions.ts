// Rejects all nodes while another pod uses a claim that only one pod may use.
// Models pkg/scheduler/framework/plugins/volumerestrictions. Simplified: no rules for volumes of removed in-tree drivers.
import { definePlugin, type Refusal, SKIP } from '../framework.ts';

const refusal: Refusal = {
  reasons: ['node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod'],
  resolvable: true,
};

export const volumeRestrictions = definePlugin({
  name: 'VolumeRestrictions',
  retriedAfter: ['node-added', 'pod-removed', 'claim-changed'],
  beforeFilter: ({ claims }) => (claims === undefined || claims.rivals === 0 ? SKIP : { state: undefined }),
  filter: () => refusal,
});
