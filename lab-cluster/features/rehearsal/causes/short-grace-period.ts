// The grace period of a pod ends before its preStop hook does.
import { followsPods } from '../run/traffic.ts';
import { serverOf } from '../run/workloads.ts';
import { safeSleepSeconds } from '../variations.ts';
import { defineCause, defineWording, isLoss } from './cause.ts';
import { preStopSeconds } from './evidence.ts';

const words = defineWording({
  cutOff: ({ grace, sleep }: { grace: number; sleep: number }) => ({
    because: `the grace period of ${grace} s cuts off the preStop sleep of ${sleep} s`,
  }),
});

export const shortGracePeriod = defineCause({
  name: 'short-grace-period',
  verdict: 'finding',
  explain(symptom) {
    if (!isLoss(symptom, 'ending')) return undefined;
    const { container } = serverOf(symptom.workload, symptom.port);
    const {
      spec: { terminationGracePeriodSeconds: grace = 0 },
      path,
    } = symptom.workload;
    const sleep = preStopSeconds(container) ?? 0;
    if (grace >= Math.min(sleep, safeSleepSeconds(followsPods(symptom.service) ? 'balancer' : 'rules'))) return undefined;
    return { field: [...path, 'spec', 'terminationGracePeriodSeconds'], ...words.cutOff({ grace, sleep }) };
  },
});
