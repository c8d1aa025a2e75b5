// A ring buffer of spans, stored in columns to save memory. When it may not grow, it overwrites the oldest spans.
import type { Micros, SpanEnd, SpanId, SpanKind } from './sim.ts';
import type { Activity } from './lane.ts';

/** One span as a reader gets it. `endUs` is -1 until the span ends. */
export interface SpanRecord {
  readonly id: SpanId;
  readonly cause: SpanId;
  readonly kind: SpanKind;
  readonly component: string;
  readonly host: string;
  readonly verb: string;
  readonly object: string;
  readonly startUs: Micros;
  readonly endUs: Micros;
  readonly end: SpanEnd;
}

const FIRST_CAPACITY = 4096;
/** Beyond this, the ring grows only to keep recent spans. Otherwise a crash loop would make it grow for over a week. */
const LASTING_CAPACITY = 65_536;
const RECENT_US = 24 * 3600 * 1_000_000;
const NOTHING: SpanEnd = Object.freeze({});

export class SpanRing {
  readonly #limit: number;
  #capacity = FIRST_CAPACITY;
  #start = new Float64Array(FIRST_CAPACITY);
  #end = new Float64Array(FIRST_CAPACITY);
  #cause = new Float64Array(FIRST_CAPACITY);
  #kind = new Uint8Array(FIRST_CAPACITY);
  #activity: Activity[] = [];
  #object: string[] = [];
  #details: (SpanEnd | undefined)[] = [];
  /**
   * Code and revision of each span, 0 if absent. Most spans end with only these two, so they need no object in
   * `#details`.
   */
  #code = new Int32Array(FIRST_CAPACITY);
  #revision = new Float64Array(FIRST_CAPACITY);
  #oldest = 0;
  /** Number of the next span. */
  next = 0;

  constructor(limit: number) {
    this.#limit = Math.max(limit, FIRST_CAPACITY);
  }

  get oldest(): number {
    return this.#oldest;
  }

  append(
    nowUs: Micros,
    activity: Activity,
    kind: number,
    cause: SpanId,
    object: string,
    causes?: readonly SpanId[],
  ): number {
    if (this.next - this.#oldest === this.#capacity) {
      if (this.#mayGrow(nowUs)) this.#grow();
      else this.#oldest++;
    }
    const number = this.next++;
    const i = number % this.#capacity;
    this.#start[i] = nowUs;
    this.#end[i] = -1;
    this.#code[i] = 0;
    this.#revision[i] = 0;
    this.#cause[i] = cause;
    this.#kind[i] = kind;
    this.#activity[i] = activity;
    this.#object[i] = object;
    this.#details[i] = causes && { causes };
    return number;
  }

  /** Returns false when the span had already ended. Ignores spans that were dropped. */
  finish(number: number, nowUs: Micros, fields: SpanEnd): boolean {
    if (number < this.oldest) return true;
    const i = number % this.#capacity;
    if (this.#end[i] !== -1) return false;
    this.#end[i] = nowUs;
    this.#code[i] = fields.code ?? 0;
    this.#revision[i] = fields.revision ?? 0;
    const causes = this.#details[i]?.causes;
    if (causes !== undefined)
      this.#details[i] = Object.assign({}, fields, { causes: fields.causes?.concat(causes) ?? causes });
    else if (saysMore(fields)) this.#details[i] = sharedEnd(this.#activity[i] as Activity, fields);
    return true;
  }

  read(number: number, id: SpanId, kinds: readonly SpanKind[]): SpanRecord | undefined {
    if (number < this.oldest || number >= this.next) return undefined;
    const i = number % this.#capacity;
    const { component, host, verb } = this.#activity[i] as Activity;
    return {
      id,
      cause: this.#cause[i] as number,
      kind: kinds[this.#kind[i] as number] as SpanKind,
      component,
      host,
      verb,
      object: this.#object[i] as string,
      startUs: this.#start[i] as number,
      endUs: this.#end[i] as number,
      end: this.#endOf(i),
    };
  }

  #endOf(i: number): SpanEnd {
    const details = this.#details[i];
    const code = this.#code[i] as number;
    const revision = this.#revision[i] as number;
    if (details !== undefined) return (details.revision ?? 0) === revision ? details : { ...details, revision };
    return code === 0 && revision === 0 ? NOTHING : { code, revision };
  }

  /** Number of the oldest stored span that began at or after `fromUs`. Spans are stored in order of their start. */
  firstFrom(fromUs: Micros): number {
    let low = this.oldest;
    let high = this.next;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#start[middle % this.#capacity] as number) < fromUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  #mayGrow(nowUs: Micros): boolean {
    if (this.#capacity === this.#limit) return false;
    const oldestUs = this.#start[this.#oldest % this.#capacity] as number;
    return this.#capacity < LASTING_CAPACITY || nowUs - oldestUs < RECENT_US;
  }

  #grow(): void {
    const before = this.#capacity;
    const after = Math.min(before * 2, this.#limit);
    const moved = <T extends Record<number, unknown>>(column: T, wider: T): T => {
      for (let number = this.#oldest; number < this.next; number++) wider[number % after] = column[number % before];
      return wider;
    };
    this.#capacity = after;
    this.#start = moved(this.#start, new Float64Array(after));
    this.#end = moved(this.#end, new Float64Array(after));
    this.#cause = moved(this.#cause, new Float64Array(after));
    this.#revision = moved(this.#revision, new Float64Array(after));
    this.#code = moved(this.#code, new Int32Array(after));
    this.#kind = moved(this.#kind, new Uint8Array(after));
    this.#activity = moved(this.#activity, new Array(after));
    this.#object = moved(this.#object, new Array(after));
    this.#details = moved(this.#details, new Array(after));
  }
}

function saysMore({ detail, rule, uid, reads, causes, retryReason }: SpanEnd): boolean {
  return (rule ?? detail ?? uid ?? reads ?? causes ?? retryReason) !== undefined;
}

/**
 * Returns the last end of the activity if only its revision differs, which has its own column. Otherwise `end` itself.
 */
function sharedEnd(activity: Activity, end: SpanEnd): SpanEnd {
  if ((end.detail ?? end.reads ?? end.causes ?? end.retryReason) !== undefined) return end;
  const last = activity.lastEnd;
  if (last !== undefined && isAlike(last, end)) return last;
  activity.lastEnd = end;
  return end;
}

function isAlike(one: SpanEnd, other: SpanEnd): boolean {
  if (one.rule !== other.rule || one.uid !== other.uid || !hasSameFields(one.facts, other.facts)) return false;
  return one.code === other.code && typeof one.revision === typeof other.revision;
}

function hasSameFields(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  for (const key in one) if (one[key as never] !== other[key as never]) return false;
  for (const key in other) if (!(key in one)) return false;
  return true;
}
