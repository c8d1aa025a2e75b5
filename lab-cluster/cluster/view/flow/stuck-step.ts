// The red last step of an action in which nothing failed, but whose result does not come: a probe never passes, or a component is down.
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Actor } from '../../../clients/drawing/flow-types.ts';
import type { StepDraft } from './card.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, distinct, say, strong, titleOf, upperFirst } from './wording.ts';

/** The state is judged between these times after the last step. */
const EARLIEST_US = 3_000_000;
const LATEST_US = 60_000_000;

export function stuckStep(tree: SpanTree, steps: readonly StepDraft[]): readonly StepDraft[] {
  const { source } = tree;
  const last = steps.at(-1);
  const lastUs = Math.max(...steps.map(({ atUs }) => atUs));
  const atUs = Math.min(tree.undisturbedUntilUs, lastUs + LATEST_US);
  if (last === undefined || last.isFailed || atUs < lastUs + EARLIEST_US) return [];
  const isWaiting = (name: string, timeUs: number): boolean => {
    const pod = name.startsWith('pods/') ? source.objectAt<Pod>(name, timeUs) : undefined;
    return pod !== undefined && isPodActive(pod) && !isPodReady(pod);
  };
  const touched = distinct(steps.flatMap(({ objects, stored }) => (stored ? objects : [])));
  const isShown = (name: string): boolean => !name.includes('/kube-system/') || tree.spans[0]?.object.includes('/kube-system/') === true;
  const waiting = touched.find((name) => isShown(name) && isWaiting(name, atUs) && isWaiting(name, tree.undisturbedUntilUs));
  if (waiting !== undefined && isStarting(tree, waiting, atUs)) return [];
  const stored = steps.find(({ name }) => name === 'etcd')?.objects[0] ?? '';
  const isUnanswered = last.name === 'etcd' || tree.workOn(stored).length === 0;
  const object = waiting ?? (isUnanswered && stored !== '' ? stored : undefined);
  const why = object === undefined ? undefined : source.why(object, atUs);
  // Without advice, the cluster goes on by itself.
  if (object === undefined || why?.verdict !== 'broken' || why.next === '') return [];
  const machine = waiting && source.objectAt<Pod>(waiting, atUs)?.spec.nodeName;
  const actor: Actor = machine ? { part: 'pod', pod: object, machine } : { part: waiting ? 'scheduler' : 'controllers' };
  const [symptom = '', cause] = why.because.split('; the cause is that ');
  const state = machine ? 'is not ready' : waiting ? 'still has no node' : 'is stored, but does not work yet';
  return [
    {
      span: tree.workOn(object).at(-1)?.id ?? last.span,
      spans: [],
      atUs,
      actors: [actor],
      name: 'Stuck',
      sentence: say`${strong(upperFirst(titleOf(object, source.catalog)))} ${state}.`,
      evidence: {
        cells: [cell('Reason', brief(symptom, cause ? 64 : 140), 'failed'), ...(cause ? [cell('Cause', brief(cause, 80))] : [])],
      },
      messages: [],
      objects: [object],
      isFailed: true,
    },
  ];
}

/** A long pull, an init container and a delayed probe only take time. */
function isStarting(tree: SpanTree, pod: string, atUs: number): boolean {
  const { containerStatuses = [], initContainerStatuses = [] } = tree.source.objectAt<Pod>(pod, atUs)?.status ?? {};
  const isRunning = [...containerStatuses, ...initContainerStatuses].some(({ state }) => state?.running !== undefined);
  const isBusy = tree.workOn(pod).some((sync) => tree.children(sync, 'runtime').some(({ endUs }) => endUs < 0 || endUs > atUs));
  return (isRunning || isBusy) && !tree.source.isBroken(pod, atUs);
}
