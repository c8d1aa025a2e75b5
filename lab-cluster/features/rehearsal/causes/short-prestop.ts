// A preStop sleep ends before rules and load balancers have followed.
import { followsPods } from '../run/traffic.ts';
import { serverOf } from '../run/workloads.ts';
import { defineCause, isLoss } from './cause.ts';
import { preStopSeconds } from './evidence.ts';

export const shortPrestop = defineCause({
  name: 'short-prestop',
  verdict: 'finding',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    const late = followsPods(symptom.service) ? 'with externalTrafficPolicy: Local, the load balancer' : 'nodes';
    return {
      field: [...path, 'lifecycle', 'preStop'],
      because: `the preStop hook of container ${container.name} sleeps ${preStopSeconds(container)} s, and ${late} can send requests for longer`,
    };
  },
});
