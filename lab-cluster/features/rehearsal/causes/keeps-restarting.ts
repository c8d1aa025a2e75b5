// A container has been ready, and has then ended or been killed. It runs again, so `why` sees no problem.
import { workloadOf } from '../../../clients/application/workload.ts';
import { defineCause } from './cause.ts';
import { eventsOf } from './evidence.ts';

export const keepsRestarting = defineCause({
  name: 'keeps-restarting',
  verdict: 'finding',
  explain(symptom, run) {
    const workload = symptom.type === 'stuck' || symptom.type === 'loss' ? workloadOf(symptom.object) : undefined;
    const pods = workload === undefined ? [] : run.podsOf(workload);
    const status = pods.flatMap((pod) => pod.status?.containerStatuses ?? []).find(({ restartCount }) => restartCount > 0);
    const path = workload?.containers.find(({ container }) => container.name === status?.name)?.path;
    // A machine that returns restarts its containers, too.
    if (status === undefined || path === undefined || run.disturbance === 'power-loss') return undefined;
    const failure = eventsOf(run, pods, 'Unhealthy').findLast((text) => text.startsWith('Liveness'));
    if (failure !== undefined && eventsOf(run, pods, 'Killing').some((text) => text.includes(`${status.name} failed liveness`)))
      return { field: [...path, 'livenessProbe'], because: `the kubelet restarts container ${status.name}: ${failure.trim()}` };
    const { reason, exitCode } = status.lastState?.terminated ?? {};
    return { field: path, because: `container ${status.name} ends by itself (${reason}, exit code ${exitCode})` };
  },
});
