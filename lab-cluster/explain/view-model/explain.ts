// Builds the inspector's explanation of a step, an object or a component.
import { answerForCause } from '../../base/text/answer-links.ts';
import type { Catalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import { downComponentOf } from './down-component.ts';
import { actorTitle, objectTitle, parseObject } from './titles.ts';
import { changedChainTable } from './chain-rows.ts';
import { objectCommand, spanCommand } from './commands.ts';
import { diffObjects, objectLines } from './diff.ts';
import { namedObject } from './named-object.ts';
import { withDistinctKind } from './namesake.ts';
import { objectTexts } from './object-texts.ts';
import type { Explanation, IsolationTable, PastRequest, Reason, SpanRow } from './picture-types.ts';
import type { SchedulerTable } from '../../components/scheduler/table-types.ts';
import { causesOf } from './reasons.ts';
import { type Role, roleName, roleOf } from './roles.ts';
import { assumedTexts } from './verdict-rows.ts';
import type { WhySource } from '../judge/question.ts';
import { type Why, whyOf } from '../judge/why.ts';
import { hasFinding } from '../judge/why-types.ts';
import type { ServiceChange } from '../../components/node/kube-proxy/decisions.ts';
import { rankedEntrancesOf } from '../../manifests/application/entrances/ranked-entrances.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { withoutSecretValues } from '../judge/hidden-secrets.ts';

/** The data for explanations: the trace, and the stored objects with their history. */
export interface ExplainSource {
  readonly catalog: Catalog;
  /** Returns a step, if the trace still contains it. */
  span(id: SpanId): SpanRow | undefined;
  /** The detail that a step references. */
  detail(id: SpanId): unknown;
  /** Steps about one object (`plural/namespace/name`), newest first. */
  stepsAbout(object: string): Iterable<SpanRow>;
  /** The steps of the flow that led to this work on an object, nearest first. */
  readonly story: (object: string, newest: SpanRow) => readonly Reason[];
  /** The newest step of one component. */
  lastStepOf(component: string): SpanRow | undefined;
  object(object: string): KubeObject | undefined;
  /** The request that deleted an object, if the trace still contains it. */
  deletion(object: string): PastRequest | undefined;
  /** The version of an object that a revision wrote, and the one before it. */
  versions(
    object: string,
    revision: number,
  ): { readonly before: KubeObject | undefined; readonly after: KubeObject | undefined };
  /** The role text from the component's own definition, if it has one. */
  ownRole(component: string): Role | undefined;
  /** Builds the table of a scheduling decision from the detail of its step. */
  schedulerTable(detail: unknown): SchedulerTable | undefined;
  /**
   * What separates the containers of a pod from its node. Undefined for other objects, and before the pod has a node.
   */
  isolation(object: KubeObject): readonly IsolationTable[] | undefined;
  /** What the questions about objects read. */
  readonly why: WhySource;
}

const WORK: ReadonlySet<SpanRow['kind']> = new Set(['reconcile', 'decide', 'sync', 'runtime']);
const NOTHING = {
  saw: '',
  decided: '',
  wrote: '',
  reasons: [],
  pipeline: [],
  diff: [],
  command: '',
  role: '',
} as const;

/** Undefined if the trace no longer contains the step. */
export function explainSpan(source: ExplainSource, id: SpanId): Explanation | undefined {
  const span = source.span(id);
  if (span === undefined) return undefined;
  const detail = source.detail(id);
  const scheduler = span.kind === 'decide' ? source.schedulerTable(detail) : undefined;
  const chain = span.kind === 'sync' ? chainOf(detail) : undefined;
  const versions =
    span.revision > 0 && span.kind !== 'watch'
      ? source.versions(plainObject(span.object, source.catalog), span.revision)
      : undefined;
  return {
    ...NOTHING,
    title: actorTitle(span.component),
    subtitle: subtitleOf(span, source.catalog),
    saw: span.saw,
    decided: span.decided,
    wrote: span.webhook?.patch ?? span.wrote,
    reasons: causesOf(span, (cause) => source.span(cause), source.catalog),
    pipeline: pipelineOf(span, detail),
    diff: versions === undefined ? [] : diffObjects(versions.before, versions.after),
    command: spanCommand(span, chain?.chain ?? '', source.catalog),
    ...(scheduler === undefined ? {} : { scheduler }),
    ...(chain === undefined ? {} : { chain }),
    ...roleFields(span.kind === 'webhook' ? 'webhook' : roleName(span.component), source),
  };
}

/** `name` is an object (`pods/default/web`) or a component (`kube-scheduler`, `kubelet/node-1`). */
export function explainNamed(source: ExplainSource, name: string): Explanation {
  const { plural } = parseObject(name, source.catalog);
  return source.catalog.kindOfCollection(plural) === undefined
    ? explainComponent(source, name)
    : explainObject(source, name);
}

function explainObject(source: ExplainSource, name: string): Explanation {
  const stored = source.object(name);
  if (stored === undefined) return explainAbsent(source, name);
  const object = withDistinctKind(stored);
  const { state, trouble } = objectTexts(object, source.catalog.release);
  const why = whyOf(source.why, object);
  // The card of these kinds has their state, and their links in its cells.
  const hasPicture = workloadOf(object) !== undefined || object.kind === 'Service' || object.kind === 'Node';
  const isolation = source.isolation(object);
  const entrances = rankedEntrancesOf(stored, source.why.application()).map(({ entrance, serves }) =>
    serves === 'database' ? { ...entrance, canOpen: false } : entrance,
  );
  const reading = why.cause && answerForCause(object.kind, [why.cause.mistake?.name, why.cause.name]);
  return {
    ...NOTHING,
    title: objectTitle(name, source.catalog),
    subtitle: `revision ${object.metadata.resourceVersion}`,
    saw:
      trouble === ''
        ? state
        : `${state} ${object.kind === 'Pod' ? withoutSecretValues(trouble, object, source.why) : trouble}`,
    ...(hasFinding(why) && { why: { text: why.text, next: why.next } }),
    ...(why.summary !== undefined && !hasPicture && { summary: `${why.summary}.` }),
    ...(reading && { reading }),
    ...(why.remedy && { remedy: why.remedy }),
    ...(entrances.length > 0 && { entrances }),
    ...(why.assumed.length > 0 && { assumed: assumedTexts(source.why.application().assumptionsOf(stored), why) }),
    reasons: reasonsFor(source, name, object, why),
    diff: objectLines(stored),
    command: objectCommand(name, hasFinding(why) ? 'describe' : 'get', source.catalog),
    ...tableOf(source, name, object),
    ...(isolation === undefined ? {} : { isolation }),
    ...roleFields(object.kind, source),
  };
}

function explainAbsent(source: ExplainSource, name: string): Explanation {
  const absent = { ...NOTHING, title: objectTitle(name, source.catalog), subtitle: 'does not exist' };
  const deletion = source.deletion(name);
  const step = deletion && source.span(deletion.span);
  if (deletion === undefined || step === undefined)
    return { ...absent, saw: 'This object does not exist at this time.' };
  const did = `${deletion.who} ${deletion.verb === 'evict' ? 'evicted' : 'deleted'}`;
  const reasons = [
    { text: `${did} ${deletion.title}`, span: step.id },
    ...causesOf(step, (cause) => source.span(cause), source.catalog),
  ];
  return { ...absent, saw: `${did} it.`, reasons };
}

function explainComponent(source: ExplainSource, name: string): Explanation {
  const last = source.lastStepOf(name);
  const role = roleName(name);
  const known =
    last === undefined
      ? { saw: 'This component has no steps yet.' }
      : { saw: last.saw, decided: last.decided, wrote: last.wrote };
  return {
    ...NOTHING,
    title: actorTitle(name),
    subtitle: last === undefined ? '' : `last step: ${subtitleOf(last, source.catalog)}`,
    ...known,
    command: last === undefined ? '' : spanCommand(last, '', source.catalog),
    ...roleFields(role, source),
  };
}

/** The reasons for an object's state: its problem, then a component that is down, or the steps of its flow. */
function reasonsFor(source: ExplainSource, name: string, object: KubeObject, why: Why): readonly Reason[] {
  const problemAt = (span: SpanId): readonly Reason[] =>
    (hasFinding(why) ? [why.because, ...why.steps] : []).map((text) => {
      const other = namedObject(source.why, object, text);
      return { text: text.replace(/\.$/, ''), span, isCause: true, ...(other !== undefined && { object: other }) };
    });
  const down = downComponentOf(object, (process) => source.lastStepOf(process));
  if (down !== undefined) {
    const [reason, end] = down;
    // The answer to "why?" also names the component that is down.
    return [{ ...reason, isCause: true }, ...causesOf(end, (cause) => source.span(cause), source.catalog)];
  }
  for (const step of source.stepsAbout(name)) {
    // Reading an object is no reason for its state, and neither is a session or a refused request.
    const isWrite = step.kind === 'request' && step.verb !== 'get' && step.revision > 0;
    if (isWrite || WORK.has(step.kind)) return [...problemAt(step.id), ...source.story(name, step)];
  }
  return problemAt(0);
}

/** For a pod, the table of the scheduler's newest decision. */
function tableOf(source: ExplainSource, name: string, object: KubeObject): { readonly scheduler?: SchedulerTable } {
  if (object.kind !== 'Pod') return {};
  for (const step of source.stepsAbout(name)) {
    if (step.kind !== 'decide') continue;
    const scheduler = source.schedulerTable(source.detail(step.id));
    return scheduler === undefined ? {} : { scheduler };
  }
  return {};
}

function roleFields(role: string, source: ExplainSource): Pick<Explanation, 'role' | 'roleTexts'> {
  const roleTexts = source.ownRole(role) ?? roleOf(role);
  return roleTexts === undefined ? { role: '' } : { role, roleTexts };
}

function subtitleOf({ verb, object, startUs, endUs, revision, code }: SpanRow, catalog: Catalog): string {
  const parts = [object === '' ? verb : `${verb} ${objectTitle(object, catalog)}`];
  if (endUs >= 0) parts.push(`${((endUs - startUs) / 1000).toFixed(1)} ms`);
  else parts.push('not finished');
  if (revision > 0) parts.push(`revision ${revision}`);
  if (code >= 400) parts.push(`code ${code}`);
  return parts.join(' · ');
}

/** Without subresource: `pods/default/web/status` is stored as `pods/default/web`. */
function plainObject(object: string, catalog: Catalog): string {
  const { plural, namespace, name } = parseObject(object, catalog);
  return [plural, namespace, name].filter((part) => part !== '').join('/');
}

/** The span of a sync has the chain before and after it (components/node/kube-proxy/decisions.ts). */
function chainOf(detail: unknown): Explanation['chain'] {
  if (typeof detail !== 'object' || detail === null || !('kind' in detail) || detail.kind !== 'service-chain')
    return undefined;
  const { service, before, after, scheduler } = detail as ServiceChange;
  return changedChainTable(service, before, after, scheduler);
}

/** A `serve` span has the stages of the request in the API server (components/apiserver/handler.ts). */
function pipelineOf(span: SpanRow, detail: unknown): Explanation['pipeline'] {
  if (span.kind !== 'serve' || typeof detail !== 'object' || detail === null || !('pipeline' in detail)) return [];
  return detail.pipeline as Explanation['pipeline'];
}
