// Checks that the pod's claims exist, and that the node can reach their volumes or get new ones.
// Models pkg/scheduler/framework/plugins/volumebinding.
import type { PodClaims } from '../claims.ts';
import { definePlugin, SKIP } from '../framework.ts';
import { planVolumes } from '../volume-plan.ts';

export const volumeBinding = definePlugin<PodClaims>({
  name: 'VolumeBinding',
  retriedAfter: ['node-added', 'node-changed', 'claim-changed'],
  beforeFilter({ claims }) {
    if (claims === undefined) return SKIP;
    const { problem } = claims;
    return problem === undefined ? { state: claims } : { refusal: { reasons: [problem], resolvable: false, epilogue: 'not found' } };
  },
  filter(claims, { name, labels }) {
    const plan = planVolumes(claims, { name, labels });
    return 'bindings' in plan ? undefined : { reasons: plan, resolvable: false };
  },
});
