// Returns the diagram of the Application picture with its traffic, now or at an earlier instant, computed for this
// call.
import { trafficAt } from '../../cluster/observe/observe-traffic.ts';
import { instantOf } from '../picture-feed.ts';
import { number, optional } from './checks.ts';
import { defineMethod } from './method.ts';

export const application = defineMethod({
  name: 'application',
  params: { timeUs: optional(number) },
  run({ cluster }, { timeUs: wanted }) {
    const timeUs = wanted === undefined ? undefined : instantOf({ at: 'past', timeUs: wanted }, cluster.nowUs);
    const diagram = cluster.diagrams.at(timeUs, cluster.diagrams.basisAt(timeUs, cluster.verdicts(timeUs)));
    return { diagram, traffic: trafficAt(cluster.parts, diagram, timeUs) };
  },
});
