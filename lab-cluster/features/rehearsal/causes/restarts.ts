// Explains a container that the kubelet restarts. That explains the losses of its workload better than anything that a
// scenario does.
import { lastingStatuses } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { reports } from '../../../explain/judge/kubernetes-messages.ts';
import { probeKillIn } from '../../../explain/judge/settled/probe-kill.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { ruledOn } from '../../runner/answers.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { eventsOfReplicas, fromAnswer, fromMistake } from './evidence.ts';
import { withoutSecretValues } from '../../../explain/judge/hidden-secrets.ts';

const words = defineWording({
  givesUp: (probe: { kind: string; container: string; allowed: number; needed: number; isKnown: boolean }) => {
    const start = `the program ${probe.isKnown ? 'needs' : 'may need'} ${probe.needed} s to start`;
    return {
      because: `the ${probe.kind} probe of container ${probe.container} can give up after ${probe.allowed} s, and ${start}`,
    };
  },
  killed: (kill: { container: string; evidence: string }) => ({
    because: `the kubelet restarts container ${kill.container}: ${kill.evidence}`,
  }),
});

/** The kubelet kills a container for a failed probe before its program has started. */
export function impatientProbe(object: KubeObject, run: RehearsalRun): Explanation | undefined {
  const ends = restartedPods(run, object).flatMap(({ why }) => why.cause ?? []);
  for (const { container, path } of workloadOf(object)?.containers ?? []) {
    const kind = container.startupProbe === undefined ? 'liveness' : 'startup';
    const { initialDelaySeconds = 0, periodSeconds = 0, failureThreshold = 0 } = container[`${kind}Probe`] ?? {};
    const { traits, definition } = imageOf(container, run.application.around);
    const [allowed, needed] = [
      initialDelaySeconds + periodSeconds * (failureThreshold - 1),
      (traits?.startMs ?? 0) / 1000,
    ];
    if (allowed > needed || !ends.some((end) => end.container === container.name && end.field[0] === `${kind}Probe`))
      continue;
    const probe = { kind, container: container.name, allowed, needed, isKnown: definition !== undefined };
    return { cause: 'impatient-probe', field: [...path, `${kind}Probe`], ...words.givesUp(probe) };
  }
  return undefined;
}

export function keepsRestarting(symptom: SymptomOf<'stuck' | 'loss'>, run: RehearsalRun): Explanation | undefined {
  const isAtRest = symptom.type === 'stuck' && run.disturbance === 'none' && symptom.object.kind !== 'Pod';
  // A probe that waits for a dead machine has another cause.
  const isOfScenario = (line: string): boolean => run.disturbance === 'power-loss' && reports(line, 'probe-timed-out');
  const answer = restartedPods(run, symptom.object).find(({ object, why: { cause } }) => {
    if (cause?.field[0] === 'livenessProbe') return !cause.evidence.some(isOfScenario);
    // A program that never gets going has the name `broken`.
    const status = lastingStatuses(object as Pod).find(({ name }) => name === cause?.container);
    return isAtRest && cause?.origin === 'program' && status?.restartCount === 1 && status.ready;
  });
  const broken = brokenContainerOf(symptom.object, run);
  const hidesFailure = (container: string | undefined): boolean => broken !== undefined && broken !== container;
  if (answer !== undefined && !hidesFailure(answer.why.cause?.container))
    return { cause: 'keeps-restarting', ...fromAnswer(symptom.object, answer) };
  const workload = workloadOf(symptom.object);
  if (workload === undefined) return undefined;
  const pods = [...run.podsOf(workload), ...(symptom.type === 'loss' && symptom.pod ? [symptom.pod] : [])];
  const messagesOf = (reason: string): readonly string[] => eventsOfReplicas(run, pods, reason);
  const kill = probeKillIn(workload, messagesOf, () => run.application);
  if (kill === undefined || isOfScenario(kill.evidence) || hidesFailure(kill.container)) return undefined;
  if (kill.mistake !== undefined) return { cause: 'keeps-restarting', ...fromMistake(kill.mistake) };
  const evidence = withoutSecretValues(kill.evidence, symptom.object, run.cluster.whySource());
  return { cause: 'keeps-restarting', field: kill.field, ...words.killed({ container: kill.container, evidence }) };
}

/** The container whose failure the judge has proven at rest. The restarts of a neighbour must not hide it. */
function brokenContainerOf(object: KubeObject, run: RehearsalRun): string | undefined {
  const answer = run.disturbance === 'none' ? ruledOn(run.cluster, run.keyOf(object)) : undefined;
  return answer?.ruling.state === 'broken' && !answer.ruling.restsOnPlaceholder
    ? answer.why.cause?.container
    : undefined;
}

/** In the middle of a scenario, the answer about the workload would be about any pod that is starting. */
function restartedPods(run: RehearsalRun, object: KubeObject): readonly Ruled[] {
  const hasEnded = (pod: Pod): boolean =>
    lastingStatuses(pod).some(({ restartCount, state }) => restartCount > 0 || state?.terminated);
  const pods = workloadOf(object) === undefined ? [] : run.podsOf({ object });
  const ended = pods.filter((pod) => hasEnded(pod) && !run.hungPods.has(pod.metadata.uid));
  return ended.flatMap((pod) => ruledOn(run.cluster, run.keyOf(pod)) ?? []);
}
