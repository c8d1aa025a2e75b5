// Gives explanations their data: the spans of the trace with their details, and the objects in the store, now and
// earlier.
import type { Pod } from '../../api/core/pod/types.ts';
import { controllers } from '../../components/controllers/registry.ts';
import { explainDecision } from '../../components/scheduler/explain.ts';
import { runtimeOf } from '../../components/node/runtime/products/registry.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { type ExplainSource, explainNamed, explainSpan } from '../../explain/view-model/explain.ts';
import type { Explanation, SpanRow } from '../../explain/view-model/picture-types.ts';
import { findDeletion } from '../../explain/view-model/past-requests.ts';
import { spanRow } from '../../explain/view-model/span-row.ts';
import { podIsolation } from './pod-isolation.ts';
import { createWhySource, type WhyParts } from './why-source.ts';
import { shownSpan } from './shown-rows.ts';

/** How many spans are searched for an object or component, newest first. */
const LOOK_BACK_SPANS = 50_000;

/** Explains a span, or an object or component as it was at an instant (default: now). */
export function explain(
  sources: WhyParts,
  what: { readonly span?: SpanId; readonly object?: string; readonly timeUs?: Micros },
  story: ExplainSource['story'],
): Explanation {
  const source = { ...sourceAt(sources, what.timeUs), story };
  const step = what.span === undefined ? undefined : explainSpan(source, what.span);
  return step ?? explainNamed(source, what.object ?? '');
}

function sourceAt(parts: WhyParts, timeUs: Micros | undefined): Omit<ExplainSource, 'story'> {
  const { store } = parts;
  const { trace } = parts.kernel;
  const catalog = store.catalogAt(timeUs);
  return {
    catalog,
    span(id) {
      const record = trace.get(id);
      return record && shownSpan(store, record);
    },
    detail: (id) => trace.get(id)?.end.detail,
    *stepsAbout(object) {
      const isAbout = (row: SpanRow): boolean => row.object === object || row.object.startsWith(`${object}/`);
      yield* steps(store, trace.newestFirst(), timeUs, isAbout);
      // The pods of a CronJob's later runs have only background steps.
      yield* steps(store, trace.newestFirst(true), timeUs, isAbout);
    },
    lastStepOf: (component) => {
      for (const row of steps(store, trace.newestFirst(), timeUs, (each) => actorOf(each) === component)) return row;
      return undefined;
    },
    object: (object) => store.objectAt(object, timeUs),
    deletion: (object) => findDeletion(trace, object, catalog, timeUs),
    versions: (object, revision) => store.versionsAround(object, revision),
    ownRole: (component) => controllers.find(({ name }) => name === component)?.role,
    schedulerTable: explainDecision,
    isolation: (object) => {
      if (object.kind !== 'Pod') return undefined;
      const pod = object as Pod;
      const machine = parts.kernel.machines.find(({ name }) => name === pod.spec.nodeName);
      return machine && podIsolation(pod, runtimeOf(machine));
    },
    why: createWhySource(parts, timeUs),
  };
}

/** The picture draws each webhook as a component, though the API server records its calls. */
function actorOf({ component, webhook }: SpanRow): string {
  return webhook === undefined ? component : `webhook/${webhook.webhook}`;
}

function* steps(
  store: WhyParts['store'],
  records: Iterable<SpanRecord>,
  timeUs: Micros | undefined,
  isWanted: (row: SpanRow) => boolean,
): Iterable<SpanRow> {
  let looked = 0;
  for (const record of records) {
    if (timeUs !== undefined && record.startUs > timeUs) continue;
    if (++looked > LOOK_BACK_SPANS) return;
    if (isWanted(spanRow(record))) yield shownSpan(store, record);
  }
}
