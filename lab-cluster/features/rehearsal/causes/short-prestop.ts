// A preStop sleep ends before rules and load balancers have followed.
import { followsPods } from '../run/traffic.ts';
import { serverOf } from '../run/workloads.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { preStopSeconds } from './evidence.ts';

const words = defineWording({
  tooShort: ({ name, seconds, isLocal }: { name: string; seconds: number | undefined; isLocal: boolean }) => {
    const late = isLocal ? 'with externalTrafficPolicy: Local, the load balancer' : 'nodes';
    return { because: `the preStop hook of container ${name} sleeps ${seconds} s, and ${late} can send requests for longer` };
  },
});

export const shortPrestop = defineCause({
  name: 'short-prestop',
  verdict: 'finding',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container, path } = serverOf(symptom.workload, symptom.port);
    return {
      field: [...path, 'lifecycle', 'preStop'],
      ...words.tooShort({ name: container.name, seconds: preStopSeconds(container), isLocal: followsPods(symptom.service) }),
    };
  },
});
