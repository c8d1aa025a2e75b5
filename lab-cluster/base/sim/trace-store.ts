// The trace: it stores the newest spans, and computes a rolling hash over the history.
import { invariant } from './invariant.ts';
import type { Context, Micros, SpanEnd, SpanId, SpanKind, SpanStart } from './sim.ts';
import { hashText } from '../text/hash-text.ts';
import type { Lane } from './lane.ts';
import { SpanRing, type SpanRecord } from './span-ring.ts';

const KINDS: readonly SpanKind[] = [
  'input',
  'request',
  'serve',
  'commit',
  'watch',
  'reconcile',
  'decide',
  'sync',
  'runtime',
  'packet',
  'life',
  'replicate',
  'webhook',
];

/**
 * What a cluster does: inputs, answered requests, writes to etcd, and the life of containers. All other spans only
 * explain these.
 */
const EFFECTS: ReadonlySet<SpanKind> = new Set(['input', 'serve', 'commit', 'runtime']);

/** A power of two. */
const NAME_SLOTS = 8192;

/**
 * Background spans (heartbeats) have a small ring of their own. Otherwise hours of heartbeats would push out the user's
 * actions. Foreground spans have even numbers, background spans odd ones.
 */
export class TraceStore {
  /** The rings cannot tell the kind of a span that they have dropped, and their sizes must not change the hash. */
  readonly #openEffects = new Set<SpanId>();
  readonly #foreground: SpanRing;
  readonly #background: SpanRing;
  /** Recent names of objects, by their hash. The same name occurs in many spans, and is stored once. */
  readonly #names = new Array<string>(NAME_SLOTS).fill('');
  #low = 0x811c9dc5 | 0;
  #high = 0x01234567 | 0;

  constructor(foregroundLimit: number, backgroundLimit: number) {
    this.#foreground = new SpanRing(foregroundLimit);
    this.#background = new SpanRing(backgroundLimit);
  }

  /** The rolling hash, 16 hex digits. Equal histories have equal hashes. */
  get hash(): string {
    const hex = (word: number): string => (word >>> 0).toString(16).padStart(8, '0');
    return hex(this.#high) + hex(this.#low);
  }

  /** Number of spans started so far, including dropped ones. */
  get count(): number {
    return this.#foreground.next + this.#background.next;
  }

  start(nowUs: Micros, lane: Lane, kind: SpanKind, cause: Context, fields: SpanStart): Context {
    const { background } = cause;
    const ring = background ? this.#background : this.#foreground;
    const { object = '' } = fields;
    const hash = hashText(object);
    const activity = lane.activity(fields.verb);
    const number = ring.append(
      nowUs,
      activity,
      KINDS.indexOf(kind),
      cause.span,
      this.#sharedName(object, hash),
      cause.causes,
    );
    const span = number * 2 + (background ? 1 : 0) + 2;
    if (EFFECTS.has(kind)) {
      this.#openEffects.add(span);
      this.#mix(nowUs);
      // The verb and object of an input are our own words for it.
      if (kind !== 'input') this.#mix(activity.hash ^ hash);
    }
    return { span, background };
  }

  end(nowUs: Micros, span: Context, fields: SpanEnd): void {
    const ring = span.background ? this.#background : this.#foreground;
    const ended = ring.finish((span.span - 2) >>> 1, nowUs, fields);
    invariant(ended, () => `span ${span.span} ended twice`);
    if (!this.#openEffects.delete(span.span)) return;
    this.#mix(nowUs);
    this.#mix(((fields.code ?? 0) << 20) ^ (fields.revision ?? 0));
  }

  /** One span, or undefined when it was dropped. */
  get(span: SpanId): SpanRecord | undefined {
    if (span < 2) return undefined;
    const ring = span % 2 === 1 ? this.#background : this.#foreground;
    return ring.read((span - 2) >>> 1, span, KINDS);
  }

  /** Spans that began in [fromUs, toUs], oldest first. */
  *between(fromUs: Micros, toUs: Micros, background: boolean): Iterable<SpanRecord> {
    const ring = background ? this.#background : this.#foreground;
    for (let number = ring.firstFrom(fromUs); number < ring.next; number++) {
      const record = ring.read(number, number * 2 + (background ? 1 : 0) + 2, KINDS);
      if (record === undefined) continue;
      if (record.startUs > toUs) return;
      yield record;
    }
  }

  /** Foreground or background spans, newest first. */
  *newestFirst(background = false): Iterable<SpanRecord> {
    const ring = background ? this.#background : this.#foreground;
    for (let number = ring.next - 1; number >= ring.oldest; number--) {
      const record = ring.read(number, number * 2 + (background ? 1 : 0) + 2, KINDS);
      if (record !== undefined) yield record;
    }
  }

  /** Number of the oldest foreground span that is still stored. */
  get oldest(): SpanId {
    return this.#foreground.oldest * 2 + 2;
  }

  /** Number of the next foreground span. */
  get nextForeground(): SpanId {
    return this.#foreground.next * 2 + 2;
  }

  #sharedName(name: string, hash: number): string {
    const slot = hash & (NAME_SLOTS - 1);
    const known = this.#names[slot] as string;
    return known === name ? known : (this.#names[slot] = name);
  }

  #mix(value: number): void {
    const low = value | 0;
    const high = Math.floor(value / 0x1_0000_0000) | 0;
    this.#low = Math.imul(this.#low ^ low, 0x01000193) ^ (this.#high >>> 7);
    this.#high = Math.imul(this.#high ^ high ^ (this.#low >>> 3), 0x85ebca6b);
  }
}
