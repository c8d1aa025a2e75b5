// Returns the inside of a pod, a node or a controller, now or at an earlier instant. Undefined if the cluster has no record of it.
import { boxOf } from '../../cluster/observe/observe-box.ts';
import { amount, boxAddress, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const box = defineMethod({
  name: 'box',
  params: { address: boxAddress, timeUs: optional(amount) },
  run: ({ cluster }, { address, timeUs }) => boxOf(cluster, address, timeUs),
});
