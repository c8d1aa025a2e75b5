// Finds the change that Undo takes back. Reads, requests to an application and refused writes change nothing.
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { ActionRow } from '../../explain/view-model/picture-types.ts';
import type { Cluster, Input, LoggedInput } from '../cluster-types.ts';
import { isTestCommand } from '../wiring/test-pod.ts';

export interface UndoableChange {
  /** Such as `delete web`. */
  readonly title: string;
  readonly atUs: Micros;
  /** That of its first input. Undefined if the log was full by then. */
  readonly eventCount: number | undefined;
}

const MAX_ACTIONS = 500;
/** By then, etcd has what a request has created. */
const STORED_US = 200_000;
const CHANGING_INPUTS: ReadonlySet<Input['type']> = new Set([
  'fault',
  'repair',
  'kill',
  'restart',
  'machine',
  'controlPlane',
  'worker',
]);
/** Undo takes these back too, but they delete no object. */
const RARE_INPUTS: ReadonlySet<Input['type']> = new Set(['login', 'etcd', 'backup']);

/** `own`: the logged inputs that came from the user. */
export function undoableChange(cluster: Cluster, own: readonly LoggedInput[]): UndoableChange | undefined {
  const undoable = own.filter(({ input }) => isUndoable(input));
  const instants = new Set(undoable.map(({ atUs }) => atUs));
  const logEndUs = cluster.inputsEndUs ?? Number.POSITIVE_INFINITY;
  const actions = cluster.actions(MAX_ACTIONS).filter(({ startUs }) => instants.has(startUs) || startUs >= logEndUs);
  const atUs = actions.find((action) => hasChanged(cluster, action))?.startUs;
  const push = own.flatMap(pushIn).at(-1);
  if (atUs === undefined || (push !== undefined && push.atUs > atUs)) return push;
  // No time passes between the commands to a paused cluster, so they are taken back together.
  const together = actions.filter((action) => action.startUs === atUs && hasChanged(cluster, action));
  const titles = together.map(({ title }) => title);
  const eventCount = undoable.find((input) => input.atUs === atUs)?.eventCount;
  return { title: titles.toReversed().join(', '), atUs, eventCount };
}

export function isUndoable(input: Input): boolean {
  if (input.type === 'registry') return input.change === 'push';
  return RARE_INPUTS.has(input.type) || (mayChange(input) && !isProbe(input));
}

/** A shell counts, because nobody knows what was typed into it. */
export function mayChange(input: Input): boolean {
  if (input.type === 'connect') return !input.request.path.endsWith('/portforward');
  if (input.type !== 'api') return CHANGING_INPUTS.has(input.type);
  const { method, path, query } = input.request;
  return method !== 'GET' && query?.['dryRun'] === undefined && !/reviews$|\/token$/.test(path);
}

/** A push reaches no API server, so it is no action. */
function pushIn({ input, atUs, eventCount }: LoggedInput): readonly UndoableChange[] {
  if (input.type !== 'registry' || input.change !== 'push') return [];
  return [{ title: `push ${input.name}`, atUs, eventCount }];
}

/** `kubectl exec … -- curl`. A script with further commands may change something. */
function isProbe(input: Input): boolean {
  if (input.type !== 'connect') return false;
  const command = [input.request.query?.['command'] ?? []].flat();
  const hasFurtherCommands = command[1] === '-c' && /[;&>\n]/.test(command[2] ?? '');
  return !hasFurtherCommands && isTestCommand(command, { stdinOnce: true });
}

function hasChanged(cluster: Cluster, { kind, root, startUs, isRefused, isIncidental }: ActionRow): boolean {
  if (kind !== 'change' || isIncidental === true) return false;
  const { roots = [], objects = [] } = cluster.userAction(root) ?? {};
  // Of several writes, the API server may have refused only some.
  if (isRefused === true && roots.length <= 1) return false;
  const storedUs = Math.min(startUs + STORED_US, cluster.nowUs);
  return !objects.some((object) => object.startsWith('pods/') && isTestPod(cluster.objectAt(object, storedUs)));
}

/** The pod of `kubectl run --rm -i … -- curl`. */
function isTestPod(pod: KubeObject | undefined): boolean {
  const [container] = (pod as Pod | undefined)?.spec.containers ?? [];
  return container !== undefined && isTestCommand([container.command ?? [], container.args ?? []].flat(), container);
}
