// Computes what a ResourceClaim uses of a quota: the most devices of each class that it can get.
// Models pkg/quota/v1/evaluator/core/resource_claims.go.
// Simplified: a quota for an extended resource counts only the pods that request it, and not the claims for its
// DeviceClass.
import { alternativesOf, MAX_RESULTS, type ResourceClaim } from '../../../resource/types.ts';
import { addTo, raise } from '../../../shared/quantities/resource-sums.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';

const COUNT = 'count/resourceclaims.resource.k8s.io';
const PER_CLASS = '.deviceclass.resource.k8s.io/devices';

export const deviceEvaluator: QuotaEvaluator<ResourceClaim> = {
  counts: (name) => name === COUNT || name.endsWith(PER_CLASS),
  usage({ spec }) {
    const usage = { [COUNT]: '1' };
    for (const request of spec.devices.requests ?? []) {
      const most = {};
      for (const { deviceClassName, count = MAX_RESULTS } of alternativesOf(request))
        raise(most, { [deviceClassName + PER_CLASS]: String(count) });
      addTo(usage, most);
    }
    return usage;
  },
  charges: (operation, subresource) => operation === 'CREATE' && subresource === undefined,
};
