// Folds what the components did into a few steps, in the order in which their results appeared.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Message } from '../../pictures/flow-types.ts';
import { actorName, actorOf } from './actors.ts';
import { type Act, type Acts, type StepRule, latestUs, type StepDraft, writtenObjects } from './step-rule.ts';
import { endpoints } from './step-rules/endpoints.ts';
import { podStart } from './step-rules/pod-start.ts';
import { podStop } from './step-rules/pod-stop.ts';
import { proxyRules } from './step-rules/proxy-rules.ts';
import { stepRules } from './step-rules/registry.ts';
import { firstShownUs } from './caveats.ts';
import { equalActs } from './equal-acts.ts';
import { repetition } from './repetition.ts';
import { isWork, type SpanTree } from './span-tree.ts';
import { distinct, kindOf, titleOfAll } from './wording.ts';

const MAX_OBJECTS = 50;
/** A step that ends later than this after the last round, such as a slow stop, follows the repetition. */
const ROUND_US = 3_000_000;

interface Found {
  readonly stepRule: StepRule;
  readonly act: Act;
  /** The nearest act among its causes. */
  readonly parent: Found | undefined;
  /** The acts of loops among its causes, and its own. */
  readonly loops: readonly string[];
  readonly isRepeated: boolean;
  readonly repeatsEffects?: boolean;
}

interface Group {
  readonly stepRule: Pick<StepRule, 'role' | 'describe'>;
  acts: [Act, ...Act[]];
  /** The act that caused its first one. */
  readonly parent: Act | undefined;
  orderUs: number;
}

/** `told` are the spans of earlier steps. Minor steps are left out while there are more than `room`. */
export function foldSteps(tree: SpanTree, told: ReadonlySet<SpanId>, room: number): readonly StepDraft[] {
  const groups = foldActs(tree, told);
  const minor = groups.filter(({ acts }) => acts.every(({ isMinor }) => isMinor));
  const omitted = new Set(minor.slice(0, Math.max(0, groups.length - room)));
  const shown = groups.filter((group) => !omitted.has(group));
  return shown.map(({ stepRule, acts }, index) => {
    const step = stepOf(tree, stepRule, acts);
    const next = shown[index + 1];
    // A controller reacts to stopped containers, up to a second before the kubelet removes the pod.
    const isOvertaken = stepRule === podStop && next !== undefined && latestUs(next.acts) < step.atUs;
    return isOvertaken ? { ...step, ownUs: acts.reduce((latest, { span }) => Math.max(latest, span.endUs), 0) } : step;
  });
}

/**
 * What the action's own pods do to others, such as their load, is a second story. It follows the first, and does not
 * fold with it.
 */
export function foldActs(tree: SpanTree, told: ReadonlySet<SpanId>): readonly Pick<Group, 'stepRule' | 'acts'>[] {
  const all = withoutSystem(findActs(tree, told), tree);
  return [false, true].flatMap((isSequel) =>
    ordered(
      grouped(
        all.filter(({ act }) => tree.sequel.has(act.span.id) === isSequel),
        tree,
      ),
    ),
  );
}

export function stepOf(tree: SpanTree, stepRule: Pick<StepRule, 'describe'>, acts: Acts): StepDraft {
  const { catalog } = tree.source;
  const [{ span }] = acts;
  const actor = actorOf(tree, span);
  const written = writtenObjects(acts);
  const revision = acts
    .flatMap(({ writes }) => writes)
    .reduce((newest, { commit }) => Math.max(newest, commit.revision), 0);
  const subjects = acts.map((act) => act.span).filter((each) => isWork(each) && each.object.includes('/'));
  const titles = [
    titleOfAll(written, catalog),
    ...(written.length === 1 ? written.map((object) => kindOf(object, catalog)) : []),
  ];
  const described = stepRule.describe(acts, tree);
  // An arrow that stands for all writes shows the revision of the last one, as etcd does.
  const isForAll = ({ labels }: Message): boolean =>
    written.length > 1 && labels[0]?.endsWith(` ${titles[0]}`) === true;
  return {
    span: span.id,
    spans: distinct(acts.map((act) => act.span.id)),
    atUs: latestUs(acts),
    shownUs: acts.reduce((first, act) => Math.min(first, firstShownUs(act)), Infinity),
    actors: [actor],
    name: actorName(actor).replace(/ (?:controller|operator)$/, ''),
    objects: distinct([...written, ...subjects.map(({ object }) => object)]).slice(0, MAX_OBJECTS),
    ...(revision > 0 && { stored: { revision, titles } }),
    ...described,
    messages: described.messages.map((message) =>
      message.revision && isForAll(message) ? { ...message, revision } : message,
    ),
  };
}

function findActs(tree: SpanTree, told: ReadonlySet<SpanId>): readonly Found[] {
  const all: Found[] = [];
  const nearest = new Map<SpanId, Found>();
  for (const span of tree.spans) {
    const parent = nearest.get(span.cause);
    if (parent !== undefined) nearest.set(span.id, parent);
    if (span.endUs < 0 || span.kind === 'watch' || span.kind === 'commit' || told.has(span.id)) continue;
    for (const stepRule of stepRules) {
      const acts = stepRule.find(span, tree);
      if (acts === undefined) continue;
      const before = parent?.loops ?? [];
      const own = stepRule.role === 'loop' ? acts.map(({ topic }) => `${topic} ${span.object}`) : [];
      const isRepeated =
        parent?.isRepeated === true || acts.some((act) => act.isRepeated) || own.some((loop) => before.includes(loop));
      const repeatsEffects = parent?.repeatsEffects === true || acts.some((act) => act.repeatsEffects);
      for (const act of acts) {
        const found = {
          stepRule,
          act,
          parent,
          isRepeated,
          repeatsEffects,
          loops: isRepeated ? before : [...before, ...own],
        };
        all.push(found);
        nearest.set(span.id, found);
      }
      break;
    }
  }
  for (const stepRule of stepRules)
    for (const act of stepRule.expected?.(tree) ?? [])
      all.push({ stepRule, act, parent: nearest.get(act.span.id), loops: [], isRepeated: false });
  return all;
}

/**
 * The picture hides system pods, so they are steps only if the action is about them or touches no other pod or Service.
 */
function withoutSystem(all: readonly Found[], { spans }: SpanTree): readonly Found[] {
  const isSystem = (object = ''): boolean => object.includes('/kube-system/');
  const hasOwnPods = all.some(({ act }) => /^(?:pods|services)\//.test(act.span.object) && !isSystem(act.span.object));
  if (!hasOwnPods || isSystem(spans[0]?.object)) return all;
  return all.filter(
    ({ act: { span }, stepRule }) => span.kind === 'request' || stepRule.role === 'failure' || !isSystem(span.object),
  );
}

function grouped(all: readonly Found[], tree: SpanTree): readonly Group[] {
  const groups = new Map<string, Group>();
  const keyOf = ({ stepRule, act }: Found): string => `${stepRules.indexOf(stepRule)} ${act.topic}`;
  const roundOf = (found: Found): string => found.act.round ?? keyOf(found);
  const hasRepeats = all.some(({ isRepeated }) => isRepeated);
  const firstRound = new Set(all.filter(({ isRepeated }) => !isRepeated).map(roundOf));
  for (const found of all) {
    const { stepRule, act } = found;
    const isSummary = hasRepeats && stepRule.role === 'follower';
    const isTold = firstRound.has(roundOf(found)) || (found.repeatsEffects === true && groups.has(keyOf(found)));
    const isRepeat =
      found.isRepeated && !isSummary && stepRule.role !== 'failure' && (act.isRepeated === true || isTold);
    const key = isRepeat ? 'repetition' : isSummary ? `${stepRules.indexOf(stepRule)}` : keyOf(found) + orderOf(found);
    const known = groups.get(key);
    const group = known ?? {
      stepRule: isRepeat ? repetition : stepRule,
      acts: [act],
      parent: found.parent?.act,
      orderUs: 0,
    };
    known?.acts.push(act);
    groups.set(key, group);
  }
  return [...groups.values()].flatMap((group) => divided(group, tree));
}

/** A follower shows only its last state, and a repetition only counts. */
function divided(group: Group, tree: SpanTree): readonly Group[] {
  if (group.stepRule === repetition || group.stepRule.role === 'follower') return [group];
  const [first = group.acts, ...others] = equalActs(tree, group.stepRule, group.acts);
  group.acts = first;
  return [group, ...others.map((acts) => ({ ...group, acts }))];
}

/**
 * Two different orders of an owner, such as a scaling and a rollout, have separate results. Their sum never happened at
 * once.
 */
function orderOf({ act, parent }: Found): string {
  const isOrdered =
    parent !== undefined &&
    act.span.object.startsWith('replicasets/') &&
    parent.act.span.object.startsWith('deployments/');
  return isOrdered ? ` ${parent.act.topic}` : '';
}

/** A step never comes before the one that caused it. A fraction of a microsecond puts a step right beside another. */
function ordered(groups: readonly Group[]): readonly Group[] {
  const groupOf = new Map<Act | undefined, Group>(
    groups.flatMap((group) => group.acts.map((act) => [act, group] as const)),
  );
  for (const group of groups) group.orderUs = Math.max(latestUs(group.acts), groupOf.get(group.parent)?.orderUs ?? 0);
  const start = groups.find(({ stepRule }) => stepRule === podStart);
  const repeated = groups.find(({ stepRule }) => stepRule === repetition);
  if (repeated !== undefined) {
    // It refers to the steps of the first round.
    for (const { acts, orderUs, stepRule } of groups)
      if (
        stepRule.role !== 'follower' &&
        stepRule.role !== 'failure' &&
        acts[0].span.startUs <= latestUs(repeated.acts) &&
        orderUs <= latestUs(repeated.acts) + ROUND_US
      )
        repeated.orderUs = Math.max(repeated.orderUs, orderUs + 0.1);
  }
  for (const group of groups) {
    const { role } = group.stepRule;
    if (role === 'aside' && start && group.orderUs > start.acts[0].span.startUs)
      group.orderUs = Math.max(group.orderUs, start.orderUs + 0.1);
    // The kubelet reports a stop and a later start in the same second.
    if (group.stepRule === podStop && start && group.acts.every(({ span }) => span.endUs < start.acts[0].span.endUs))
      group.orderUs = Math.min(group.orderUs, start.orderUs - 0.1);
    if (role === 'follower' && repeated) group.orderUs = Math.max(group.orderUs, repeated.orderUs + 0.1);
  }
  // kube-proxy follows the EndpointSlices, even if the last change was to a headless Service, which has no rules.
  const lists = groups.findLast(({ stepRule }) => stepRule === endpoints);
  const rules = groups.findLast(({ stepRule }) => stepRule === proxyRules);
  if (lists && rules && lists.acts[0].span.startUs < latestUs(rules.acts))
    rules.orderUs = Math.max(rules.orderUs, lists.orderUs + 0.01);
  const hasFailure = groups.some(({ stepRule }) => stepRule.role === 'failure');
  const rank = ({ stepRule, acts }: Group): number =>
    stepRule.role === 'failure' && !acts[0].keepsPlace ? 1 : hasFailure && acts[0].followsFailures ? 2 : 0;
  return groups.toSorted((one, other) => rank(one) - rank(other) || one.orderUs - other.orderUs);
}
