// Turns the chain of causes of a write or step into the frames of a call stack, nearest first.
import { changedFields, type FieldChange } from '../../api/shared/object/field-pattern.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { Micros, SpanId, SpanKind } from '../../base/sim/sim.ts';
import type { SpanRow } from '../../explain/view-model/picture-types.ts';
import { storedRow } from '../../explain/view-model/span-row.ts';
import { actorTitle, objectTitle, parseObject } from '../../explain/view-model/titles.ts';
import { type Write, writesSince } from './write.ts';

export interface Frame {
  readonly title: string;
  readonly component: string;
  readonly timeUs: Micros;
  /** The step that has the texts, or 0. A step that has not ended has no texts yet. */
  readonly step: SpanId;
  readonly isEnded: boolean;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
  /** `plural/namespace/name`, and the object after the write or at the time of the step. */
  readonly name: string;
  readonly object: KubeObject | undefined;
  /** Empty unless the frame is a write. */
  readonly changes: readonly FieldChange[];
}

const MAX_CAUSES = 400;
const MAX_CHANGES = 200;
/** These steps only carry a request or a change from one component to the next. */
const TRANSPORT: ReadonlySet<SpanKind> = new Set(['request', 'serve', 'watch', 'replicate']);

export function framesOfWrite(cluster: Cluster, write: Write): readonly Frame[] {
  const causes = chainOf(cluster, write.commit).slice(1);
  return [writeFrame(write, causes, cluster.nowUs), ...framesOf(cluster, causes)];
}

/** The frames of the step that began last. */
export function framesOfNewestStep(cluster: Cluster): readonly Frame[] {
  const [own] = cluster.parts.kernel.trace.newestFirst(false);
  const [background] = cluster.parts.kernel.trace.newestFirst(true);
  // While work is going on, heartbeats are of no interest.
  const newest = cluster.idle && (background?.startUs ?? 0) > (own?.startUs ?? 0) ? background : own;
  const [first, ...causes] = chainOf(cluster, newest?.id ?? 0);
  return first === undefined ? [] : [stepFrame(cluster, first), ...framesOf(cluster, causes)];
}

function chainOf(cluster: Cluster, span: SpanId): readonly SpanRow[] {
  const { trace } = cluster.parts.kernel;
  const chain: SpanRow[] = [];
  for (
    let row = storedRow(trace, span);
    row !== undefined && chain.length < MAX_CAUSES;
    row = storedRow(trace, row.cause)
  )
    chain.push(row);
  return chain;
}

function framesOf(cluster: Cluster, chain: readonly SpanRow[]): readonly Frame[] {
  const oldest = chain.findLast(({ kind, revision }) => kind === 'commit' && revision > 0);
  const writes = oldest === undefined ? [] : writesSince(cluster, oldest.revision - 1);
  return chain.flatMap((row, index) => {
    if (row.kind !== 'commit') return TRANSPORT.has(row.kind) ? [] : [stepFrame(cluster, row)];
    const write = writes.find(({ revision }) => revision === row.revision);
    return write === undefined ? [] : [writeFrame(write, chain.slice(index + 1), row.endUs)];
  });
}

/** A write shows the texts of the step that decided on it. */
function writeFrame(write: Write, causes: readonly SpanRow[], timeUs: Micros): Frame {
  const { object: name, before, after, revision, sender } = write;
  const decision = causes.find(({ kind }) => !TRANSPORT.has(kind));
  const step = decision?.kind === 'commit' ? undefined : decision;
  const component =
    step?.kind === 'input' ? 'You' : sender === undefined ? 'A component' : actorTitle(sender.component);
  const verb = after === undefined ? 'deleted' : before === undefined ? 'created' : 'changed';
  const changes = changedFields(before, after).slice(0, MAX_CHANGES);
  const title = `${component} ${verb} ${objectTitle(name)} (revision ${revision})`;
  return { ...textsOf(step), title, component, timeUs, name, object: after ?? before, changes };
}

function stepFrame(cluster: Cluster, row: SpanRow): Frame {
  const parts = parseObject(row.object);
  const name = [parts.plural, parts.namespace, parts.name].filter((part) => part !== '').join('/');
  const component = actorTitle(row.component);
  const title = `${component}: ${row.verb} ${objectTitle(row.object)}`.trimEnd();
  return {
    ...textsOf(row),
    title,
    component,
    timeUs: row.startUs,
    name,
    object: cluster.objectAt(name, row.startUs),
    changes: [],
  };
}

export function textsOf(row: SpanRow | undefined): Pick<Frame, 'step' | 'isEnded' | 'saw' | 'decided' | 'wrote'> {
  const { id = 0, endUs = 0, saw = '', decided = '', wrote = '' } = row ?? {};
  return { step: id, isEnded: endUs >= 0, saw, decided, wrote };
}
