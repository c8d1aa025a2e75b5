// What the step rules of the kubelet share: its passes over one pod, and how equal acts on several pods fold.
import type { Pod } from '../../api/core/pod/types.ts';
import { counted, listed } from '../../base/text/phrases.ts';
import type { Actor, Phrase } from '../../pictures/flow-types.ts';
import { podSynced } from '../../components/node/kubelet/decisions.ts';
import type { StartFailure } from '../../components/node/kubelet/pass-facts.ts';
import type { SourceRead, StartRecord } from '../../components/node/pod-records.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { withoutValuesOf } from '../judge/hidden-secrets.ts';
import { subjectOf } from './actors.ts';
import type { Act, Acts, StepRule } from './step-rule.ts';
import { endOf, type SpanTree } from './span-tree.ts';
import { distinct, nameOf, say, strong } from './wording.ts';

export type Description = ReturnType<StepRule['describe']>;

/** One pass can do several things, so each act describes itself. */
export interface PodAct extends Act {
  /** Default: the pod and the machine of the span. */
  readonly place?: { readonly pod: string; readonly host: string };
  /** What the kubelets did to all pods of the step: `stopped`. */
  readonly activity?: string;
  /** Evidence in which acts with one sentence can differ. The step then claims only the activity for the other pods. */
  readonly variant?: string;
  describe(all: Acts): Description;
}

interface PodRule extends Pick<StepRule, 'role'> {
  find(span: SpanRow, tree: SpanTree): readonly PodAct[] | undefined;
  expected?(tree: SpanTree): readonly PodAct[];
}

export function definePodRule(stepRule: PodRule): StepRule {
  return { ...stepRule, describe: (acts) => describeAll(acts as readonly [PodAct, ...PodAct[]]) };
}

function describeAll(acts: readonly [PodAct, ...PodAct[]]): Description {
  const [first] = acts;
  const described = first.describe(acts);
  const places = acts.map(({ place, span }) => place ?? { pod: podOf(span), host: span.host });
  const others = places.filter(({ pod }) => pod !== places[0]?.pod);
  const count = distinct(others.map(({ pod }) => pod)).length;
  if (count === 0) return described;
  const nodes = distinct(others.map(({ host }) => host)).sort();
  const kubelets = places.every(({ host }) => host === nodes[0]) ? 'kubelet' : 'kubelets';
  const opening = acts.every(({ variant }) => variant === first.variant)
    ? 'The same happened to'
    : `The ${kubelets} also ${first.activity}`;
  const rest = `${opening} ${counted(count, 'more pod')}, on ${nodes.length > 3 ? `${nodes.length} nodes` : listed(nodes)}.`;
  return {
    ...described,
    ...(first.activity && { summary: say`The ${strong(kubelets)} ${first.activity} ${count + 1} pods.` }),
    note: described.note ? `${described.note} ${rest}` : rest,
  };
}

export function isPodSync({ kind, component, object }: SpanRow): boolean {
  return kind === 'sync' && component.startsWith('kubelet/') && object.startsWith('pods/');
}

/** The pod of a kubelet's sync, or of the runtime's work on a container. */
export function podOf({ object }: SpanRow): string {
  return object.split('/', 3).join('/');
}

export function podAt({ source }: SpanTree, span: SpanRow): Pod | undefined {
  return source.objectAt<Pod>(podOf(span), span.startUs);
}

/** The kubelet's ended passes over the pod of a span, without those over another pod of that name. */
export function passesOver(tree: SpanTree, span: SpanRow): readonly SpanRow[] {
  const { uid } = tree.source.endOf(span.id);
  return tree.workOn(podOf(span)).filter((each) => isPodSync(each) && tree.source.endOf(each.id).uid === uid);
}

/** The containers that a pass has tried to start. */
export function attemptsOf(tree: SpanTree, pass: SpanRow): readonly (StartRecord | StartFailure)[] {
  const plan = tree.facts(pass, podSynced)?.plan;
  return plan?.kind === 'start' ? plan.attempts : [];
}

const firstSpans = new WeakMap<SpanTree, Map<string, SpanRow>>();

/** What repeats in a pod, such as a crash, is a step only the first time. Step rules see the spans in order. */
export function isFirstInPod(tree: SpanTree, span: SpanRow, what: string): boolean {
  const known = firstSpans.get(tree) ?? new Map<string, SpanRow>();
  const key = `${tree.source.endOf(span.id).uid} ${what}`;
  if (!known.has(key)) firstSpans.set(tree, known.set(key, span));
  return known.get(key) === span;
}

/** Whether the simulation only assumes how the pods of a span's object behave. */
export function isAssumedAt({ source }: SpanTree, { object, startUs }: Pick<SpanRow, 'object' | 'startUs'>): boolean {
  const stored = source.objectAt(object, startUs);
  return stored !== undefined && source.isAssumed(stored);
}

export function kubeletAndRuntime({ host }: SpanRow): readonly [Actor, Actor] {
  return [
    { part: 'kubelet', machine: host },
    { part: 'runtime', machine: host },
  ];
}

/** `The kubelet on node-1 …, because ….` */
export function kubeletSentence(
  { host }: Pick<SpanRow, 'host'>,
  did: string | Phrase,
  because?: string | false,
): Phrase {
  return say`${subjectOf({ part: 'kubelet', machine: host })} ${did}${because ? `, because ${because}` : ''}.`;
}

/** What a probe or a hook has printed can hold the value of a Secret. */
export function shownOutput({ source }: SpanTree, { object, startUs }: SpanRow, output: string): string {
  const secrets = source
    .listAt('secrets', startUs)
    .filter(({ metadata }) => metadata.namespace === object.split('/')[1]);
  return withoutValuesOf(secrets, output);
}

export function hadRuntime(activity: string): Phrase {
  return say`had the ${strong('runtime')} ${activity}`;
}

export function sourceTitle({ kind, name }: Pick<SourceRead, 'kind' | 'name'>): string {
  return `${kind === 'secret' ? 'Secret' : 'ConfigMap'} ${nameOf(name)}`;
}

/** The picture shows what the runtime did only after the kubelet's next report. */
export function reportedUs(tree: SpanTree, span: SpanRow): number {
  const next = passesOver(tree, span).find(
    (each) => each !== span && each.startUs >= span.endUs && tree.writes(each).length > 0,
  );
  return endOf((next && tree.writes(next)[0]?.commit) ?? span);
}
