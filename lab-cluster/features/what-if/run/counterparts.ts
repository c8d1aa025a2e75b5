// Finds in a copy the objects that a command has named. Generated names differ, so pods match by owner and order of
// creation.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Input } from '../../../cluster/cluster-types.ts';
import { packetAction } from '../../../cluster/inputs/packet-action.ts';
import type { Census, Life, Member, WordKind } from './census.ts';

/** An object of the first run, at the moment of a command. */
export interface Original extends Pick<Member, 'key' | 'root' | 'family'> {
  readonly life: Life;
  /** Its place among those of its family that have the same `life`. */
  readonly rank: number;
}

export type Mentions = ReadonlyMap<string, Original & { readonly kind: WordKind }>;

const WORD = /\d+(?:\.\d+){3}|[a-z\d][a-z\d.-]*[a-z\d]/g;
/** Longer texts are data, such as a Helm release. */
const MAX_TEXT = 20_000;
const MAX_DEPTH = 12;

export function originalOf(census: Census, member: Member): Original {
  const { key, root, family, life } = member;
  return { key, root, family, life, rank: census.family(family, life).indexOf(member) };
}

export function mentionsIn(census: Census, input: Input): Mentions {
  const mentions = new Map<string, Original & { readonly kind: WordKind }>();
  withWords(input, (word) => {
    const found = census.words.get(word);
    if (found !== undefined) mentions.set(word, { ...originalOf(census, found.member), kind: found.kind });
    return word;
  });
  return mentions;
}

export function withWords(input: Input, replace: (word: string) => string): Input {
  const replaced = (value: unknown, depth: number): unknown => {
    if (typeof value === 'string') return value.length > MAX_TEXT ? value : value.replace(WORD, replace);
    if (depth > MAX_DEPTH || value instanceof Uint8Array) return value;
    if (Array.isArray(value)) return value.map((item) => replaced(item, depth + 1));
    if (!isPlainObject(value)) return value;
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, replaced(item, depth + 1)]));
  };
  if (input.type !== 'action') return replaced(input, 0) as Input;
  return input.packet === undefined ? input : packetAction(replaced(input.packet, 0) as typeof input.packet);
}

export class Counterparts {
  readonly #census: Census;
  /** By the key of the original. */
  readonly #pairs = new Map<string, Member>();

  constructor(census: Census) {
    this.#census = census;
  }

  /**
   * A pair lasts, unless only the copy has lost its object. With fewer pods, the newest one stands for the missing
   * ones.
   */
  of({ key, family, life, rank }: Original): Member | undefined {
    if (family === undefined) {
      const same = this.#census.members.get(key);
      return same?.life === 'gone' && life === 'active' ? undefined : same;
    }
    const paired = this.#pairs.get(key);
    if (paired !== undefined && (paired.life === 'active' || life !== 'active')) return paired;
    const candidates = this.#census.family(family, life);
    const taken = new Set(this.#pairs.values());
    const nearestFirst = [...candidates.slice(rank), ...candidates.slice(0, rank).reverse()];
    const found = nearestFirst.find((each) => !taken.has(each)) ?? nearestFirst[0];
    if (found !== undefined) this.#pairs.set(key, found);
    return found;
  }
}
