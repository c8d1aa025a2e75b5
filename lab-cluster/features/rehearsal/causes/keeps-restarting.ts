// A container is restarted again and again. That explains the losses of its workload better than anything that a scenario does.
import { workloadOf } from '../../../clients/application/workload.ts';
import { lastingStatuses } from '../run/workloads.ts';
import { defineCause } from './cause.ts';
import { eventsOf, mistakesOf, fromMistake } from './evidence.ts';
import { hasFinding } from '../../../cluster/view/why/why-types.ts';

export const keepsRestarting = defineCause({
  name: 'keeps-restarting',
  verdict: 'finding',
  explain(symptom, run) {
    const workload = symptom.type === 'stuck' || symptom.type === 'loss' ? workloadOf(symptom.object) : undefined;
    if (workload === undefined) return undefined;
    const pods = [...run.podsOf(workload), ...(symptom.type === 'loss' && symptom.pod ? [symptom.pod] : [])];
    const kills = eventsOf(run, pods, 'Killing');
    const killed = workload.containers.find(({ container }) => kills.some((text) => text.includes(` ${container.name} failed liveness`)));
    const failure = killed && eventsOf(run, pods, 'Unhealthy').find((text) => text.startsWith('Liveness'));
    // A probe that waits for a dead machine has another cause.
    if (killed && failure && !(run.disturbance === 'power-loss' && /timed out|deadline/.test(failure))) {
      const mistake = mistakesOf(run, workload.object).find(({ path }) => path.includes('livenessProbe'));
      const because = `the kubelet restarts container ${killed.container.name}: ${failure.trim()}`;
      return mistake === undefined ? { field: [...killed.path, 'livenessProbe'], because } : fromMistake(mistake);
    }
    if (symptom.type !== 'stuck' || run.disturbance !== 'none') return undefined;
    const status = pods.flatMap(lastingStatuses).find(({ restartCount }) => restartCount > 0);
    const why = run.cluster.why(run.keyOf(workload.object));
    const isBackUp = status?.restartCount === 1 && status.ready && workload.object.kind !== 'Pod';
    // While the container is down, or with a cause in the manifests, `why` knows more.
    if (why !== undefined && hasFinding(why) && !(isBackUp && why.cause?.origin === 'program')) return undefined;
    const field = workload.containers.find(({ container }) => container.name === status?.name)?.path;
    const { reason, exitCode } = status?.lastState?.terminated ?? {};
    return status && { field, because: `container ${status.name} exits on its own (${reason}, exit code ${exitCode})` };
  },
});
