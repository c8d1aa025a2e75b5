// The causal trace that explains a task: the steps that led to the newest change of its objects.
import { readsAlike } from '../../base/sim/decision.ts';
import type { Catalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { registryKey } from '../../components/apiserver/storage/registry-key.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { SpanRow } from '../../explain/view-model/picture-types.ts';
import { spanRow, storedRow, type TraceReader } from '../../explain/view-model/span-row.ts';
import { phrase } from '../../explain/view-model/step-actions.ts';
import { actorTitle } from '../../explain/view-model/titles.ts';
import type { Lesson } from './lesson.ts';
import type { TraceStep } from './lesson-state.ts';
import { pathOf, selected } from './selection.ts';
import { hasFinding } from '../../explain/judge/why-types.ts';

/** A longer chain keeps its first step and its last ones. */
const MAX_STEPS = 7;
/** Each object needs a search through the trace. */
const MAX_COMPARED = 12;
const ACTING = new Set(['reconcile', 'decide', 'sync']);

/**
 * Oldest first. Empty if the task names no objects, or they do not exist. Inputs before `readyUs` made the starting
 * state.
 */
export function traceOf(cluster: Cluster, { kind, tasks }: Lesson, index: number, readyUs = 0): readonly TraceStep[] {
  const selection = tasks[index]?.trace;
  if (selection === undefined) return [];
  const newestFirst = selected(cluster, selection).toSorted(
    (a, b) => Number(b.metadata.resourceVersion) - Number(a.metadata.resourceVersion),
  );
  const problemOf = (object: KubeObject): string | undefined => {
    const why = cluster.why(pathOf(selection, object));
    return why !== undefined && hasFinding(why) ? why.text.replace(/\.$/, '') : undefined;
  };
  // A rollout ends by deleting an old pod, but the new pods explain its result.
  const isRelevant = (object: KubeObject): boolean =>
    kind === 'drill' ? problemOf(object) !== undefined : object.metadata.deletionTimestamp === undefined;
  const object = newestFirst.find(isRelevant) ?? newestFirst[0];
  const { trace } = cluster.parts.kernel;
  const { catalog } = cluster.parts.store;
  const write = object && newestWrite(trace, catalog, object);
  if (object === undefined || write === undefined) return [];
  const stepsOf = (last: SpanRow) =>
    stepsTo(last, trace, catalog, ({ startUs }) => (startUs < readyUs ? 'The lesson' : 'You'));
  if (kind !== 'drill') return firstOfRequest(stepsOf(write), newestFirst.filter(isRelevant), trace, catalog, stepsOf);
  // The learner did not make the starting state of a drill.
  const steps = stepsTo(write, trace, catalog, () => 'A colleague');
  const problem = problemOf(object);
  return problem === undefined ? steps : [...steps, { text: problem, span: write.id }];
}

/**
 * If one request leads to several objects in the same way, the cluster view follows the first. The lesson tells of the
 * same one.
 */
function firstOfRequest(
  newest: readonly TraceStep[],
  objects: readonly KubeObject[],
  trace: TraceReader,
  catalog: Catalog,
  stepsOf: (write: SpanRow) => readonly TraceStep[],
): readonly TraceStep[] {
  const startOf = (step: TraceStep | undefined): number => storedRow(trace, step?.span ?? 0)?.startUs ?? 0;
  return objects.slice(0, MAX_COMPARED).reduce((first, object) => {
    const write = newestWrite(trace, catalog, object);
    const steps = write === undefined ? [] : stepsOf(write);
    const fork = steps.findIndex(({ span }, at) => span !== first[at]?.span);
    return steps.length === first.length && fork > 0 && startOf(steps[fork]) < startOf(first[fork]) ? steps : first;
  }, newest);
}

function newestWrite(
  trace: TraceReader,
  catalog: Catalog,
  { apiVersion, kind: name, metadata }: KubeObject,
): SpanRow | undefined {
  const kind = catalog.kindOf(apiVersion, name) ?? catalog.findKind(name);
  const key = kind && registryKey(kind, metadata.namespace, metadata.name);
  const writes = [false, true].flatMap((isBackground) => {
    for (const record of trace.newestFirst(isBackground))
      if (record.kind === 'commit' && record.object === key) return [spanRow(record)];
    return [];
  });
  return writes.toSorted((a, b) => b.startUs - a.startUs)[0];
}

function stepsTo(
  write: SpanRow,
  trace: TraceReader,
  catalog: Catalog,
  userOf: (input: SpanRow) => string,
): readonly TraceStep[] {
  const steps: TraceStep[] = [];
  let reporter: string | undefined;
  let request: SpanRow | undefined;
  for (
    let row = storedRow(trace, write.cause);
    row !== undefined;
    row = row.cause === 0 ? undefined : storedRow(trace, row.cause)
  ) {
    if (row.kind === 'request') request = row;
    const text = textOf(row, catalog, userOf(row), steps.length === 0 ? { request } : undefined);
    if (text === '' || readsAlike(text, steps[0]?.text)) continue;
    // A component that reports on its own activity takes no second step.
    if (steps.length === 1 && row.component === reporter) steps.pop();
    reporter = row.did === '' ? row.component : undefined;
    steps.unshift({ text, span: row.id });
  }
  if (steps.length <= MAX_STEPS) return steps;
  const last = steps
    .slice(1 - MAX_STEPS)
    .map((step, at) => (at === 0 ? { ...step, text: `Some steps later: ${step.text}` } : step));
  return [...steps.slice(0, 1), ...last];
}

/** Empty for a step that only passes something on. A report of a status counts only as the last step. */
function textOf(
  { kind, component, verb, object, did, wrote, decided }: SpanRow,
  catalog: Catalog,
  user: string,
  last: { readonly request: SpanRow | undefined } | undefined,
): string {
  if (kind === 'input') return phrase(verb, object, catalog) && `${user} ${phrase(verb, object, catalog)}`;
  if (!ACTING.has(kind)) return '';
  if (did !== '') return `${actorTitle(component)} ${did}`;
  const report = (wrote || decided).replace(/\.$/, '');
  if (last !== undefined && report !== '') return `${actorTitle(component)}: ${report}`;
  // The goal was met by the write, before its step could end and say what it did.
  const request = last?.request;
  const activity = request === undefined ? '' : phrase(request.verb, request.object, catalog);
  return activity && `${actorTitle(component)} ${activity}`;
}
