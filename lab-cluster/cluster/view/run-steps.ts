// Chooses the steps of a run that matter, for `kubelab run` on a terminal. They have the sentences that the cluster view shows.
// The view follows one chain of causes, but a run has many. So here one step stands for all that are alike.
import { builtInCatalog } from '../../api/catalog.ts';
import { listed } from '../../base/text/phrases.ts';
import type { SpanRow } from './picture-types.ts';
import { deed as deedText } from './step-actions.ts';
import { actorTitle, objectTitle, parseObject } from './titles.ts';

export interface RunStep {
  readonly startUs: number;
  readonly actor: string;
  /** What the actor did, to follow its name. */
  readonly text: string;
  /** `3 times`, `and 2 more like it`, or empty. */
  readonly more: string;
  readonly hasFailed: boolean;
}

interface Deed {
  readonly span: SpanRow;
  readonly text: string;
  readonly hasFailed: boolean;
}

/** Alike steps share a line if less time than this lies between them. */
const NEAR_US = 1_000_000;
/** If a run has more lines, all alike steps share one. */
const MAX_LINES = 24;
/** They repeat their work after each pod, so only their last step about an object matters. */
const FOLLOWERS: ReadonlySet<string> = new Set(['endpointslice-controller', 'kube-proxy']);
const REJECTED: readonly number[] = [400, 403, 422];
const FAILURE = /^(?:could not|found no|rejects)\b/;

export function runSteps(spans: Iterable<SpanRow>): readonly RunStep[] {
  const all: Deed[] = [];
  for (const span of spans) {
    const deed = deedOf(span);
    if (deed !== undefined) all.push(deed);
  }
  // The add-ons also act during a run, for example when the metrics server becomes ready.
  const isSystem = ({ span }: Deed): boolean => parseObject(span.object).namespace === 'kube-system';
  const isConcerned = all.some((deed) => deed.span.kind === 'input' && isSystem(deed));
  const deeds = withoutOutdated(all.filter((deed) => isConcerned || deed.hasFailed || !isSystem(deed)));
  const near = groupsOf(deeds, NEAR_US);
  const groups = near.length > MAX_LINES ? groupsOf(deeds, Number.POSITIVE_INFINITY) : near;
  return groups.map(stepOf);
}

function deedOf(span: SpanRow): Deed | undefined {
  const { background, kind, did, code, verb, object } = span;
  if (background) return undefined;
  if (kind === 'input') return verb === 'apply' ? { span, text: `applied ${objectTitle(object)}`, hasFailed: false } : undefined;
  // Conflicts and missing objects are normal for controllers. kubectl prints its own errors.
  if (kind === 'request' && verb === 'create' && REJECTED.includes(code) && span.component !== 'kubectl' && !object.startsWith('events'))
    return { span, text: `${deedText(span, builtInCatalog)}, but the API server rejected it`, hasFailed: true };
  if (kind === 'runtime') return runtimeDeed(span);
  const isWork = kind === 'reconcile' || kind === 'decide' || kind === 'sync' || kind === 'webhook' || kind === 'life';
  return isWork && did !== '' ? { span, text: did, hasFailed: code >= 400 || FAILURE.test(did) } : undefined;
}

/** The kubelet's step already says that a container starts, or why it does not. */
function runtimeDeed(span: SpanRow): Deed | undefined {
  const { verb, object, code, wrote } = span;
  if (verb === 'pull' && code === 0 && wrote !== '') return { span, text: `pulled ${object}`, hasFailed: false };
  const { name, subresource: container } = parseObject(object);
  if (verb !== 'exit' || container === '') return undefined;
  return { span, text: `saw container ${container} of ${name} end with exit code ${code}`, hasFailed: code !== 0 };
}

function withoutOutdated(deeds: readonly Deed[]): readonly Deed[] {
  const keyOf = ({ span }: Deed): string => `${roleOf(span)} ${span.object}`;
  const last = new Map(deeds.map((deed) => [keyOf(deed), deed]));
  // A step of kube-proxy about several Services does not name them, and may have ended any rejection.
  const severalUs = deeds.findLast(({ span }) => roleOf(span) === 'kube-proxy' && !span.object.startsWith('services/'))?.span.startUs ?? 0;
  const holds = (deed: Deed): boolean => last.get(keyOf(deed)) === deed && !(deed.hasFailed && deed.span.startUs < severalUs);
  return deeds.filter((deed) => !FOLLOWERS.has(roleOf(deed.span)) || holds(deed));
}

type Group = [Deed, ...Deed[]];

function groupsOf(deeds: readonly Deed[], withinUs: number): readonly Group[] {
  const groups: Group[] = [];
  const open = new Map<string, Group>();
  for (const deed of deeds) {
    const key = likenessOf(deed);
    const group = open.get(key);
    // A failure that repeats with growing pauses is still one fact.
    if (group !== undefined && (deed.hasFailed || deed.span.startUs - (group.at(-1)?.span.startUs ?? 0) < withinUs)) group.push(deed);
    else {
      const fresh: Group = [deed];
      groups.push(fresh);
      open.set(key, fresh);
    }
  }
  return groups;
}

/** Steps are alike if the same kind of component does the same verb. Failures also need the same reason. */
function likenessOf({ span, text, hasFailed }: Deed): string {
  const { name } = parseObject(span.object);
  return `${roleOf(span)} ${hasFailed ? text.replaceAll(name, '*') : text.split(' ', 1)[0]}`;
}

function roleOf({ component }: SpanRow): string {
  return component.split('/', 1)[0] ?? '';
}

function stepOf(group: Group): RunStep {
  const [{ span, text, hasFailed }] = group;
  const step = { startUs: span.startUs, actor: actorTitle(span.component), hasFailed };
  if (span.kind === 'input') return { ...step, text: `applied ${listed(group.map((deed) => objectTitle(deed.span.object)))}`, more: '' };
  const isSame = group.every((deed) => deed.text === text && deed.span.object === span.object && deed.span.component === span.component);
  const others = group.length - 1;
  return { ...step, text, more: others === 0 ? '' : isSame ? `${group.length} times` : `and ${others} more like it` };
}
