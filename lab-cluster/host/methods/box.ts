// Returns the inside of a pod, a node or a controller, now or at an earlier instant. Undefined if the cluster has no
// record of it.
import { boxOf } from '../../cluster/observe/observe-box.ts';
import { amount, boxAddress, optional } from './checks.ts';
import { defineMethod } from './method.ts';
import { containerBox } from '../container-box.ts';
import { TerminalFeed } from '../terminal-feed.ts';

export const box = defineMethod({
  name: 'box',
  params: { address: boxAddress, timeUs: optional(amount) },
  run: (lab, { address, timeUs }) =>
    address.kind === 'container'
      ? containerBox(lab.feature(TerminalFeed).containerRuns, address, lab.cluster.nowUs, timeUs)
      : boxOf(lab.cluster, address, timeUs),
});
