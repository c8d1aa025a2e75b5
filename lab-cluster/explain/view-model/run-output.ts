// Formats a run for `kubelab run`, with one line for each step: time, component, and what it saw, decided and wrote. A
// line also shows where the step's requests went: to the API server, and from there to etcd. Equal steps, for example
// of each node, share a line. So do the steps of a controller that differ only in their counts: the line has the last
// of them.
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRow } from './picture-types.ts';
import { actorTitle, objectTitle, parseObject } from './titles.ts';

const ACTOR_WIDTH = 24;
/** Steps that are further apart have separate lines, so that the lines stay in the order of time. */
const MERGED_WITHIN_US = 1_000_000;
const MAX_REVISIONS = 4;

interface Line {
  readonly span: SpanRow;
  /** What happened to the requests that this step sent. */
  readonly writes: Writes;
  /** The components that did the same afterwards. */
  readonly others: string[];
  /** How many earlier steps with other counts this line replaces. */
  readonly earlier: number;
}

interface Writes {
  readonly revisions: number[];
  isRejected: boolean;
}

export function spanLines(spans: Iterable<SpanRow>): readonly string[] {
  const lines = new Set<Line>();
  const counting = new Map<string, Line>();
  const newest = new Map<string, Line>();
  /** Requests by id, and the writes of the step that sent them. */
  const senders = new Map<SpanId, Writes>();
  for (const span of spans) {
    noteRequest(span, senders);
    if (!isPrinted(span)) continue;
    const key = keyOf(span);
    const same = newest.get(key);
    if (same !== undefined && span.kind !== 'input' && span.startUs - same.span.startUs < MERGED_WITHIN_US) {
      same.others.push(span.component);
      senders.set(span.id, same.writes);
      continue;
    }
    const countKey = span.kind === 'reconcile' ? countKeyOf(span) : undefined;
    const before = countKey === undefined ? undefined : counting.get(countKey);
    const replaced = before !== undefined && span.startUs - before.span.startUs < MERGED_WITHIN_US ? before : undefined;
    if (replaced !== undefined) {
      lines.delete(replaced);
      newest.delete(keyOf(replaced.span));
    }
    const earlier = replaced === undefined ? 0 : replaced.earlier + replaced.others.length + 1;
    const line: Line = { span, writes: replaced?.writes ?? { revisions: [], isRejected: false }, others: [], earlier };
    if (countKey !== undefined) counting.set(countKey, line);
    senders.set(span.id, line.writes);
    newest.set(key, line);
    lines.add(line);
  }
  return [...lines].sort((one, other) => shownUs(one.span) - shownUs(other.span)).map(lineText);
}

/** A kubelet's step waits for the runtime, so its result comes after the runtime's lines. */
function shownUs({ kind, startUs, endUs }: SpanRow): number {
  return kind === 'sync' ? Math.max(startUs, endUs) : startUs;
}

/** A step sends a request, and the API server's answer has the revision that etcd gave the change. */
function noteRequest({ id, cause, kind, object, revision, code, verb }: SpanRow, senders: Map<SpanId, Writes>): void {
  if (kind !== 'request' && kind !== 'serve') return;
  const writes = senders.get(cause);
  // Events are written for users, and would hide the revisions of the change itself.
  if (writes === undefined || object.startsWith('events/')) return;
  senders.set(id, writes);
  if (kind !== 'serve') return;
  if (code >= 400) writes.isRejected = true;
  else if (revision > 0 && verb !== 'get' && verb !== 'list') writes.revisions.push(revision);
}

/** Whether a step gets a line: it has a text, or it is an input. */
function isPrinted(span: SpanRow): boolean {
  if (span.background) return false;
  switch (span.kind) {
    case 'input':
    case 'life':
      return true;
    case 'reconcile':
    case 'sync':
      return span.wrote !== '';
    case 'decide':
    case 'runtime':
    case 'packet':
    case 'webhook':
      return span.saw !== '' || span.decided !== '' || span.wrote !== '';
    case 'request':
    case 'serve':
    case 'commit':
    case 'replicate':
    case 'watch':
      return false;
  }
}

/** Equal for steps that differ only in the names of their node and object, in addresses and in generated ids. */
function keyOf(span: SpanRow): string {
  const { name } = parseObject(span.object);
  const role = span.component.split('/')[0] ?? '';
  const named = [name, span.host]
    .filter((word) => word !== '')
    .reduce((text, word) => text.replaceAll(word, '*'), textOf(span));
  return `${role} ${span.kind} ${named.replace(/\b(?:[0-9a-f]{12}|\d+\.\d+\.\d+\.\d+)\b/g, '*')}`;
}

/** Equal for steps about the same object that differ only in their counts. */
function countKeyOf(span: SpanRow): string {
  return `${span.component} ${span.object} ${withoutCounts(textOf(span))}`;
}

function withoutCounts(text: string): string {
  return text.replace(/(?<![\w-])\d+(?![\w-])/g, '*').replace(/s\b/g, '');
}

/** `    1.204 s  Scheduler                pod web-x2kqp has no node → node-2 scores best → bound it to node-2`. */
function lineText({ span, writes, others, earlier }: Line): string {
  const time = `${(shownUs(span) / 1_000_000).toFixed(3)} s`.padStart(11);
  const actor = actorTitle(span.component).padEnd(ACTOR_WIDTH);
  const end = earlier === 0 ? othersText(span, others) : ` (the last of ${earlier + others.length + 1} such steps)`;
  return `${time}  ${actor} ${textOf(span)}${routeText(writes)}${end}`;
}

function textOf(span: SpanRow): string {
  const texts = span.kind === 'packet' ? [span.decided] : [span.saw, span.decided, span.wrote];
  const parts = texts.filter((part) => part !== '').map((part) => part.replace(/\.$/, ''));
  const about = span.object === '' ? span.verb : `${span.verb} ${objectTitle(span.object)}`;
  return parts.length === 0 ? about : parts.join(' → ');
}

function routeText({ revisions, isRejected }: Writes): string {
  const [first] = revisions;
  if (first === undefined) return isRejected ? ' → API server rejects it' : '';
  const rest = revisions.slice(1, -1).map((revision) => `, ${revision}`);
  const last = revisions.at(-1);
  const text = revisions.length === 1 ? `revision ${first}` : `revisions ${first}${rest.join('')} and ${last}`;
  // Other steps wrote revisions in between.
  return ` → API server → etcd, ${revisions.length > MAX_REVISIONS ? `${revisions.length} revisions from ${first} to ${last}` : text}`;
}

/** ` (also on node-1 and node-3)`, or ` (2 more times)` for steps of the same component. */
function othersText({ component }: SpanRow, others: readonly string[]): string {
  if (others.length === 0) return '';
  const places = new Set(others.filter((other) => other !== component).map((other) => other.split('/')[1] ?? ''));
  if (places.size === 0 || places.has('')) return ` (${others.length} more ${others.length === 1 ? 'time' : 'times'})`;
  const names = [...places].sort();
  return names.length > 3 ? ` (also on ${names.length} other nodes)` : ` (also on ${names.join(' and ')})`;
}
