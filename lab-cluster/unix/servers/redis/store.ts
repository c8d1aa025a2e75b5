// The keys of a Redis server, with the times at which they expire.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { Now } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';

export type Value = Bytes | Bytes[] | Map<Bytes, Bytes> | Set<Bytes> | SortedSet;
export type TypeName = 'string' | 'list' | 'hash' | 'set' | 'zset';

export type Scored = readonly [member: Bytes, score: number];

export class SortedSet {
  readonly #scores = new Map<Bytes, number>();
  /** Undefined after a change. */
  #sorted: readonly Scored[] | undefined;

  get size(): number {
    return this.#scores.size;
  }

  /** By score, and by name where it is equal. */
  get entries(): readonly Scored[] {
    this.#sorted ??= [...this.#scores].sort(([a, first], [b, second]) => first - second || (a < b ? -1 : 1));
    return this.#sorted;
  }

  score(member: Bytes): number | undefined {
    return this.#scores.get(member);
  }

  set(member: Bytes, score: number): void {
    this.#scores.set(member, score);
    this.#sorted = undefined;
  }

  delete(member: Bytes): boolean {
    this.#sorted = undefined;
    return this.#scores.delete(member);
  }
}

interface Entry {
  value: Value;
  expiresAtUs: number;
}

/** An error that the client gets. */
export class CommandError extends Error {}

export class RedisStore {
  readonly #clock: Now;
  readonly #entries = new Map<Bytes, Entry>();

  constructor(clock: Now) {
    this.#clock = clock;
  }

  /** Simplified: a key is removed when a command finds that it has expired. */
  get(key: Bytes): Value | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined || entry.expiresAtUs > this.#clock.nowUs) return entry?.value;
    this.#entries.delete(key);
    return undefined;
  }

  set(key: Bytes, value: Value): void {
    this.#entries.set(key, { value, expiresAtUs: Number.POSITIVE_INFINITY });
  }

  /** Changes the value without a change of its expiry. */
  update(key: Bytes, value: Value): void {
    const entry = this.get(key) === undefined ? undefined : this.#entries.get(key);
    if (entry === undefined) this.set(key, value);
    else entry.value = value;
  }

  remove(key: Bytes): boolean {
    return this.get(key) !== undefined && this.#entries.delete(key);
  }

  clear(): void {
    this.#entries.clear();
  }

  get keys(): readonly Bytes[] {
    return [...this.#entries.keys()].filter((key) => this.get(key) !== undefined);
  }

  /** False: there is no such key. */
  expire(key: Bytes, inMs: number): boolean {
    const entry = this.get(key) === undefined ? undefined : this.#entries.get(key);
    if (entry !== undefined) entry.expiresAtUs = this.#clock.nowUs + inMs * 1000;
    return entry !== undefined;
  }

  /** `atMs`: since 1970. */
  expireAt(key: Bytes, atMs: number): boolean {
    return this.expire(key, atMs - this.#nowMs);
  }

  /** In milliseconds since 1970. Undefined: never. */
  expiresAtMs(key: Bytes): number | undefined {
    const left = this.remainingMs(key);
    return left < 0 ? undefined : Math.round(this.#nowMs + left);
  }

  get #nowMs(): number {
    return this.#clock.calendar.dateUs(this.#clock.nowUs) / 1000;
  }

  /** -1: it does not expire. -2: there is no such key. */
  remainingMs(key: Bytes): number {
    if (this.get(key) === undefined) return -2;
    const at = this.#entries.get(key)?.expiresAtUs ?? 0;
    return at === Number.POSITIVE_INFINITY ? -1 : Math.ceil((at - this.#clock.nowUs) / 1000);
  }

  text(key: Bytes): Bytes | undefined {
    const value = this.get(key);
    if (value !== undefined && typeof value !== 'string') throw wrongType;
    return value;
  }

  list(key: Bytes): Bytes[] {
    const value = this.get(key) ?? [];
    if (!Array.isArray(value)) throw wrongType;
    return value;
  }

  hash(key: Bytes): Map<Bytes, Bytes> {
    const value = this.get(key) ?? new Map<Bytes, Bytes>();
    if (!(value instanceof Map)) throw wrongType;
    return value;
  }

  members(key: Bytes): Set<Bytes> {
    const value = this.get(key) ?? new Set<Bytes>();
    if (!(value instanceof Set)) throw wrongType;
    return value;
  }

  sortedSet(key: Bytes): SortedSet {
    const value = this.get(key) ?? new SortedSet();
    if (!(value instanceof SortedSet)) throw wrongType;
    return value;
  }

  /** Stores a list, hash or set after a change. An empty one does not exist. */
  keep(key: Bytes, value: Exclude<Value, Bytes>): void {
    if ((Array.isArray(value) ? value.length : value.size) === 0) this.remove(key);
    else this.update(key, value);
  }
}

const wrongType = new CommandError('WRONGTYPE Operation against a key holding the wrong kind of value');

export function typeOf(value: Value | undefined): TypeName | 'none' {
  if (value === undefined) return 'none';
  if (typeof value === 'string') return 'string';
  if (value instanceof SortedSet) return 'zset';
  return Array.isArray(value) ? 'list' : value instanceof Map ? 'hash' : 'set';
}

/** Whether a name fits a pattern with `*`, `?` and `[ab]`. */
export function matches(key: Bytes, pattern: Bytes): boolean {
  const source = pattern
    .replace(/[.+^${}()|\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  const regex = goRegex(source, { dotMatchesAll: true });
  return typeof regex === 'string' ? key === pattern : regex.matches(key);
}

/** How Redis keeps a value: small collections are one piece of memory. */
export function encodingOf(value: Value | undefined): Bytes | undefined {
  if (typeof value === 'string')
    return /^-?(?:0|[1-9]\d{0,17})$/.test(value) ? 'int' : value.length <= 44 ? 'embstr' : 'raw';
  const isSmall = value !== undefined && (Array.isArray(value) ? value.length : value.size) <= 128;
  switch (typeOf(value)) {
    case 'list':
      return isSmall ? 'listpack' : 'quicklist';
    case 'hash':
    case 'set':
      return isSmall ? 'listpack' : 'hashtable';
    case 'zset':
      return isSmall ? 'listpack' : 'skiplist';
    default:
      return undefined;
  }
}

/** Simplified: the bytes of the texts, and 56 for the key. */
export function memoryOf(value: Value | undefined): number | undefined {
  if (value === undefined) return undefined;
  const texts =
    typeof value === 'string'
      ? [value]
      : value instanceof SortedSet
        ? value.entries.map(([member]) => member)
        : [...value].flat();
  return texts.reduce((sum, text) => sum + text.length, 56);
}
