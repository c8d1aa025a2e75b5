// Checks that the pod's claims exist, and that the node can reach their volumes or get new ones.
// Models pkg/scheduler/framework/plugins/volumebinding.
import { canReach } from '../../../api/core/persistent-volume/binding.ts';
import { wholeValue } from '../../../api/shared/quantities/quantity.ts';
import type { PodClaims } from '../claims.ts';
import { definePlugin, SKIP, MAX_SCORE } from '../framework.ts';
import { planVolumes } from '../volume-plan.ts';

export const volumeBinding = definePlugin<PodClaims, PodClaims>({
  name: 'VolumeBinding',
  retriedAfter: ['node-added', 'node-changed', 'claim-changed'],
  beforeFilter({ claims }) {
    if (claims === undefined) return SKIP;
    const { problem, cause } = claims;
    return problem === undefined
      ? { state: claims }
      : { refusal: { reasons: [problem], cause, resolvable: false, epilogue: 'not found' } };
  },
  filter(claims, { name, labels }) {
    const plan = planVolumes(claims, { name, labels });
    return 'bindings' in plan ? undefined : { ...plan, resolvable: false };
  },
  explain({ bound, delayed, lacksVolume }, node) {
    const volume = bound.find((each) => !canReach(node, each));
    if (volume !== undefined) return [{ type: 'volume-out-of-reach', volume }];
    return lacksVolume ? [] : [{ type: 'no-volume', claims: delayed.map(({ claim }) => claim) }];
  },
  beforeScore: ({ claims, release }) =>
    claims?.delayed[0] !== undefined && release?.has('StorageCapacityScoring') === true ? { state: claims } : SKIP,
  // Prefers the volumes with the most room to spare. Simplified: all classes count together, and CSIStorageCapacity is
  // ignored.
  score(claims, node) {
    const plan = planVolumes(claims, node);
    const bindings = 'bindings' in plan ? plan.bindings : [];
    const wanted = bindings.reduce(
      (sum, { claim }) => sum + wholeValue(claim.spec.resources?.requests?.['storage']),
      0,
    );
    const offered = bindings.reduce((sum, { volume }) => sum + wholeValue(volume.spec.capacity?.['storage']), 0);
    return offered === 0 ? 0 : MAX_SCORE - Math.floor((MAX_SCORE * wanted) / offered);
  },
});
