// Returns the path of the newest failed request of steady traffic, or of the one to a workload that is nearest to a
// time.
import { failedWalk } from '../../cluster/observe/observe-request.ts';
import { amount, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';
import { failedWalkNear } from '../../cluster/observe/observe-workload.ts';

export const failedRequest = defineMethod({
  name: 'failedRequest',
  params: { object: optional(text), nearUs: optional(amount) },
  run: ({ cluster }, { object, nearUs }) =>
    object === undefined || nearUs === undefined
      ? failedWalk(cluster, object)
      : failedWalkNear(cluster, object, nearUs),
});
