// Colours the picture with the verdicts: a node, workload or pod is broken exactly if the judge says so. Its status
// stays as the reason.
import { isBlockedCaller } from '../judge/cause.ts';
import type { ClusterPicture, LoopRow, NodeRow, PodRow, Verdicts } from './picture-types.ts';

/** The state of each broken object, by `plural/namespace/name`. */
export type BrokenStates = ReadonlyMap<string, string>;

/** The pods whose only problem is a Service that they call. They are drawn as waiting, so that the Service stands out. */
export function blockedCallers({ problems, parts = [] }: Verdicts): ReadonlySet<string> {
  return new Set([
    ...problems.flatMap(({ object, cause }) => (isBlockedCaller(cause) ? [object] : [])),
    ...parts.flatMap(({ object, waitsForService }) => (waitsForService ? [object] : [])),
  ]);
}

/** A problem counts when it has lasted, and the parts of a workload wait for that too. */
export function brokenStates({ problems, parts = [] }: Verdicts): BrokenStates {
  const states = new Map(
    problems.flatMap(({ object, state, isNew }) => (isNew ? [] : [[object, state] as const])).reverse(),
  );
  const settling = new Set(problems.flatMap(({ object }) => (states.has(object) ? [] : [object])));
  for (const { object, owner, state } of parts) if (!settling.has(owner)) states.set(object, state);
  return states;
}

export function judgedPicture(picture: ClusterPicture, verdicts: Verdicts): ClusterPicture {
  const states = brokenStates(verdicts);
  const nodes = picture.nodes.map((node) => {
    const state = states.get(`nodes/${node.name}`);
    return kept<NodeRow>(node, state, () => ({ ...node, isBroken: state !== undefined }));
  });
  return { ...picture, ...judgedWorkloads(picture, states, blockedCallers(verdicts)), nodes };
}

type Workloads = Pick<ClusterPicture, 'pods' | 'loops'>;

export function judgedWorkloads(
  { pods, loops }: Workloads,
  states: BrokenStates,
  callers: ReadonlySet<string> = new Set(),
): Workloads {
  const judgedPod = (pod: PodRow): PodRow => {
    if (states.size === 0) return judged(pod, undefined);
    const key = `pods/${pod.namespace}/${pod.name}`;
    const state = states.get(key);
    if (state === undefined || pod.health !== 'ready' || !callers.has(key)) return judged(pod, state);
    return kept(pod, `blocked: ${state}`, () => ({ ...pod, health: 'broken', healthReason: state, isBlocked: true }));
  };
  return { loops: loops.map((loop) => judged(loop, states.get(loop.key))), pods: pods.map(judgedPod) };
}

function judged<Row extends LoopRow | PodRow>(row: Row, state: string | undefined): Row {
  if ((state !== undefined) === (row.health === 'broken')) return row;
  if (state === undefined)
    return kept(row, state, () => ({ ...row, health: 'waiting', ...('uid' in row && { hasFailed: true }) }));
  // A pod that has not run a container yet has not failed. Something keeps it from starting.
  const isBlocked = 'uid' in row && row.containers.every((dot) => dot.state === 'waiting');
  // The tile of a pod has room for one word.
  const healthReason = 'uid' in row ? row.healthReason || 'Failing' : state;
  return kept(row, state, () => ({ ...row, health: 'broken', healthReason, ...(isBlocked && { isBlocked }) }));
}

const keptRows = new WeakMap<object, { readonly state: string | undefined; readonly row: object }>();

/** A delta compares rows by identity. */
function kept<Row extends object>(plain: Row, state: string | undefined, make: () => Row): Row {
  const known = keptRows.get(plain);
  if (known !== undefined && known.state === state) return known.row as Row;
  const row = make();
  keptRows.set(plain, { state, row });
  return row;
}
