// Explains why a pod stops while the rules of nodes, or a load balancer, still send requests to it.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { endSettings } from '../run/shared-weakness.ts';
import type { WorkloadLoss } from '../run/symptom.ts';
import { followsPods } from '../run/traffic.ts';
import { serverOf } from '../run/workloads.ts';
import { safeSleepSeconds } from '../variations.ts';
import { defineWording, type Explanation } from './cause.ts';
import { eventsOf, preStopSeconds } from './evidence.ts';

const words = defineWording({
  oldHooks: () => ({ because: 'the old pods end with the preStop hooks and the grace period of the previous version' }),
  noHook: (name: string) => ({
    because: `container ${name} has no preStop hook, so it stops while nodes still send requests to its pod`,
  }),
  unknownDuration: (name: string) => ({
    because: `requests are lost unless the preStop hook of container ${name} waits, and kubelab does not know how long it takes`,
    advice: safe('Begin the hook with a sleep'),
  }),
  cutOff: ({ grace, sleep }: { grace: number; sleep: number }) => ({
    because: `the grace period of ${grace} s cuts off the preStop sleep of ${sleep} s`,
  }),
  hookFails: (name: string) => ({
    because: `the preStop hook of container ${name} fails, so the container stops while it still gets requests`,
  }),
  tooShort: ({ name, sleep, isLocal }: { name: string; sleep: number; isLocal: boolean }) => {
    const late = isLocal ? 'with externalTrafficPolicy: Local, the load balancer' : 'nodes';
    return {
      because: `the preStop hook of container ${name} sleeps ${sleep} s, and ${late} can send requests for longer`,
    };
  },
});

export function whyEndingPodFails(loss: WorkloadLoss, run: RehearsalRun): Explanation {
  if (endsAsPreviousVersion(loss, run)) return { cause: 'previous-version', ...words.oldHooks() };
  const { workload, port, service, pod } = loss;
  const { container, path } = serverOf(workload, port);
  const { name } = container;
  if (container.lifecycle?.preStop === undefined) return { cause: 'no-prestop', field: path, ...words.noHook(name) };
  const hook = [...path, 'lifecycle', 'preStop'];
  const sleep = preStopSeconds(container);
  if (sleep === undefined) return { cause: 'unknown-prestop', field: hook, ...words.unknownDuration(name) };
  const grace = workload.spec.terminationGracePeriodSeconds ?? 0;
  const isLocal = followsPods(service);
  if (grace < Math.min(sleep, safeSleepSeconds(isLocal ? 'balancer' : 'rules'))) {
    const field = [...workload.path, 'spec', 'terminationGracePeriodSeconds'];
    return { cause: 'short-grace-period', field, ...words.cutOff({ grace, sleep }) };
  }
  const hasFailed = pod !== undefined && eventsOf(run, [pod], 'FailedPreStopHook').length > 0;
  if (hasFailed) return { cause: 'failing-prestop', field: hook, ...words.hookFails(name) };
  return { cause: 'short-prestop', field: hook, ...words.tooShort({ name, sleep, isLocal }) };
}

/** The pods that end in an upgrade still have the hooks of the previous version. */
function endsAsPreviousVersion({ object, workload, port }: WorkloadLoss, run: RehearsalRun): boolean {
  if (run.disturbance !== 'update') return false;
  const first = run.store.versionsOf(run.keyOf(object))[0]?.value;
  const old = first && workloadOf(first);
  return !deepEqual(old && endSettings(old, port), endSettings(workload, port));
}
