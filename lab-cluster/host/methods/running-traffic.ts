// Lists the steady traffic that runs now.
import * as traffic from '../../cluster/traffic/traffic-action.ts';
import { defineMethod } from './method.ts';

export const runningTraffic = defineMethod({
  name: 'runningTraffic',
  params: {},
  run: (lab) => traffic.runningTraffic(lab.cluster.parts),
});
