// The last step of an action in which nothing failed, but whose result does not come: a probe never passes, or a Service selects no pod.
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Actor } from '../../../clients/drawing/flow-types.ts';
import type { StepDraft } from './card.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, distinct, nameOf, say, strong, titleOf, upperFirst } from './wording.ts';

/** The state is judged between these times after the last step. */
const EARLIEST_US = 3_000_000;
const LATEST_US = 60_000_000;
/** A pod that only takes time is worth a step after this long. */
const SLOW_US = 30_000_000;
const CAUSE = '; the cause is that ';
const MAX_PODS = 8;
const MAX_OBJECTS = 50;

interface Problem {
  readonly object: string;
  readonly because: string;
  /** It may end by itself, so its step is not red. */
  readonly isOpen?: boolean;
}

interface Moment {
  readonly atUs: number;
  /** The time since the last step. Infinite if the cluster will not run on. */
  readonly quietUs: number;
}

export function stuckStep(tree: SpanTree, steps: readonly StepDraft[], { hasEnded }: { readonly hasEnded: boolean }): readonly StepDraft[] {
  const { source } = tree;
  const last = steps.at(-1);
  const lastUs = Math.max(...steps.map(({ atUs }) => atUs));
  const atUs = Math.min(tree.undisturbedUntilUs, lastUs + LATEST_US);
  const moment = { atUs, quietUs: hasEnded ? Infinity : atUs - lastUs };
  if (last === undefined || last.isFailed || atUs < lastUs || moment.quietUs < EARLIEST_US) return [];
  const pods = waitingPods(tree, steps, atUs);
  const problem = pods.length > 0 ? podProblem(tree, pods, moment) : objectProblem(tree, steps, moment);
  if (problem === undefined) return [];
  const { object, because, isOpen } = problem;
  const stored = source.objectAt<Pod>(object, atUs);
  const machine = object.startsWith('pods/') ? stored?.spec.nodeName : undefined;
  // No component is at fault for an Ingress without a class or a Service with a wrong selector.
  const isManaged = /^(?:apps|batch|autoscaling)\//.test(stored?.apiVersion ?? '') || /controller.manager/.test(because);
  const actor: Actor = machine
    ? { part: 'pod', pod: object, machine }
    : { part: pods.length > 0 ? 'scheduler' : isManaged ? 'controllers' : 'you' };
  const [symptom = '', cause] = because.split(CAUSE);
  const ofPod = machine ? `is not ready${isOpen ? ' yet' : ''}` : 'still has no node';
  const ofObject = stored?.metadata.deletionTimestamp ? 'is still Terminating' : 'is stored, but does not work yet';
  const reason = cell('Reason', brief(symptom, cause ? 64 : 140), isOpen ? undefined : 'failed');
  return [
    {
      span: tree.workOn(object).at(-1)?.id ?? last.span,
      spans: [],
      atUs,
      actors: [actor],
      name: isOpen ? 'Waiting' : 'Stuck',
      sentence: say`${strong(upperFirst(titleOf(object, source.catalog)))} ${pods.length > 0 ? ofPod : ofObject}.`,
      evidence: { cells: [reason, ...(cause ? [cell('Cause', brief(cause, 80))] : [])] },
      messages: [],
      objects: [object],
      ...(!isOpen && { isFailed: true }),
    },
  ];
}

function waitingPods({ source, spans, undisturbedUntilUs }: SpanTree, steps: readonly StepDraft[], atUs: number): readonly string[] {
  const isWaiting = (name: string, timeUs: number): boolean => {
    const pod = name.startsWith('pods/') ? source.objectAt<Pod>(name, timeUs) : undefined;
    return pod !== undefined && isPodActive(pod) && !isPodReady(pod);
  };
  const isShown = (name: string): boolean => !name.includes('/kube-system/') || spans[0]?.object.includes('/kube-system/') === true;
  const touched = distinct(steps.flatMap(({ objects, stored }) => (stored ? objects : [])));
  return touched.filter((name) => isShown(name) && isWaiting(name, atUs) && isWaiting(name, undisturbedUntilUs)).slice(0, MAX_PODS);
}

function podProblem(tree: SpanTree, pods: readonly string[], moment: Moment): Problem | undefined {
  const { atUs, quietUs } = moment;
  for (const object of pods) {
    if (isStarting(tree, object, atUs)) continue;
    const because = brokenBecause(tree, object, atUs) ?? claimProblem(tree, object, moment);
    if (because !== undefined) return { object, because };
  }
  const [object = ''] = pods;
  const why = quietUs < SLOW_US ? undefined : tree.source.why(object, atUs);
  return (
    why && {
      object,
      because: why.because || why.text.replace(/^[^:]*: /, ''),
      isOpen: why.verdict !== 'broken' || !why.because.includes(CAUSE),
    }
  );
}

/** While the scheduler waits for a volume, the pod's own status says nothing. */
function claimProblem(tree: SpanTree, object: string, moment: Moment): string | undefined {
  const pod = tree.source.objectAt<Pod>(object, moment.atUs);
  if (pod === undefined) return undefined;
  for (const name of (pod.spec.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? [])) {
    const because = lastingProblem(tree, `persistentvolumeclaims/${pod.metadata.namespace}/${name}`, moment);
    if (because !== undefined) return `its claim ${nameOf(name)} is not bound: ${because}`;
  }
  return undefined;
}

/** Judges the objects that the user wrote. */
function objectProblem(tree: SpanTree, steps: readonly StepDraft[], moment: Moment): Problem | undefined {
  const main = steps.find(({ name }) => name === 'etcd')?.objects[0];
  if (main === undefined) return undefined;
  const isUnanswered = steps.at(-1)?.name === 'etcd' || tree.workOn(main).length === 0;
  const unanswered = isUnanswered ? brokenBecause(tree, main, moment.atUs) : undefined;
  if (unanswered !== undefined) return { object: main, because: unanswered };
  const writes = (steps[0]?.spans ?? []).flatMap((id) => tree.get(id) ?? []).flatMap((request) => tree.writes(request));
  // An older object can have a problem that this action did not cause.
  for (const { object } of writes.filter(({ verb }) => verb === 'create').slice(0, MAX_OBJECTS)) {
    // An autoscaler that has scaled works, even if it has reached its maximum.
    if (object.startsWith('horizontalpodautoscalers/') && tree.workOn(object).some(({ did }) => did !== '')) continue;
    const because = lastingProblem(tree, object, moment);
    if (because !== undefined) return { object, because };
  }
  return undefined;
}

/** "Why?" says "yet" or "still" about work that a controller or a pod may be about to finish. */
function lastingProblem(tree: SpanTree, object: string, { atUs, quietUs }: Moment): string | undefined {
  const because = brokenBecause(tree, object, tree.undisturbedUntilUs) && brokenBecause(tree, object, atUs);
  return because && (quietUs >= LATEST_US || !/\b(?:yet|still)\b/.test(because)) ? because : undefined;
}

function brokenBecause({ source }: SpanTree, object: string, atUs: number): string | undefined {
  const why = source.why(object, atUs);
  // Without advice, the cluster goes on by itself.
  return why?.verdict === 'broken' && why.next !== '' ? why.because : undefined;
}

/** A long pull, an init container and a delayed probe only take time. */
function isStarting(tree: SpanTree, pod: string, atUs: number): boolean {
  const { containerStatuses = [], initContainerStatuses = [] } = tree.source.objectAt<Pod>(pod, atUs)?.status ?? {};
  const isRunning = [...containerStatuses, ...initContainerStatuses].some(({ state }) => state?.running !== undefined);
  const isBusy = tree.workOn(pod).some((sync) => tree.children(sync, 'runtime').some(({ endUs }) => endUs < 0 || endUs > atUs));
  return (isRunning || isBusy) && !tree.source.isBroken(pod, atUs);
}
