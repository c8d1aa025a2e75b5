// An index of texts, which scores them for one term at a time.
// We use MiniSearch only to correct typos (`wishes.ts`), because its tree of terms is slow to build for all the texts.
import { termsOf, wordsOf } from './search-words.ts';

export interface Entry {
  readonly id: number;
  readonly title: string;
  /** What other pages, or the people who ask, call it. */
  readonly names: string;
  readonly text: string;
}

export interface Match {
  readonly id: number;
  readonly score: number;
}

const BOOSTS = { title: 2.5, names: 1, text: 1 };
/** The constants of the ranking function BM25+. */
const BM25 = { saturation: 1.2, lengthShare: 0.85, floor: 0.5 };

/** An index as JSON. For each field, it has the entries of `Field.uses` and `Field.lengths`. */
export type StoredIndex = readonly {
  readonly uses: readonly (readonly [term: string, ids: number[]])[];
  readonly lengths: readonly number[];
}[];

/** Adding an entry only lists its terms. A query has few terms, so the scores are computed for those alone. */
export class TermIndex {
  readonly #fields: readonly Field[];

  constructor(stored: StoredIndex = []) {
    this.#fields = (['title', 'names', 'text'] as const).map((name, at) => new Field(name, stored[at]));
  }

  get size(): number {
    return this.#fields[0]?.lengths.length ?? 0;
  }

  toJSON(): StoredIndex {
    return this.#fields.map(({ uses, lengths }) => ({ uses: [...uses], lengths }));
  }

  /** The ids must count up from 0. */
  add(entry: Entry): void {
    for (const field of this.#fields) field.add(entry);
  }

  /** By the id of each entry that has the term. */
  scoresOf(term: string): ReadonlyMap<number, number> {
    const scores = new Map<number, number>();
    for (const { id, score } of this.#fields.flatMap((field) => field.matchesOf(term)))
      scores.set(id, (scores.get(id) ?? 0) + score);
    return scores;
  }

  termsStartingWith(start: string): readonly string[] {
    return this.#fields.flatMap(({ uses }) => [...uses.keys()].filter((term) => term.startsWith(start)));
  }
}

class Field {
  /** For each term, the id of an entry as often as the entry has it. */
  readonly uses: Map<string, number[]>;
  /** The number of different terms, by id. */
  readonly lengths: number[];
  readonly #name: keyof typeof BOOSTS;
  #totalLength: number;

  constructor(name: keyof typeof BOOSTS, { uses, lengths }: StoredIndex[number] = { uses: [], lengths: [] }) {
    this.#name = name;
    this.uses = new Map(uses);
    this.lengths = [...lengths];
    this.#totalLength = lengths.reduce((sum, length) => sum + length, 0);
  }

  add(entry: Entry): void {
    let length = 0;
    for (const word of wordsOf(entry[this.#name]))
      for (const term of termsOf(word)) {
        const ids = this.uses.get(term);
        if (ids?.at(-1) !== entry.id) length += 1;
        if (ids === undefined) this.uses.set(term, [entry.id]);
        else ids.push(entry.id);
      }
    // An empty field counts too, or the few entries with names would all seem very long.
    this.lengths.push(length + 1);
    this.#totalLength += length + 1;
  }

  matchesOf(term: string): readonly Match[] {
    const { saturation, lengthShare, floor } = BM25;
    const counts = new Map<number, number>();
    for (const id of this.uses.get(term) ?? []) counts.set(id, (counts.get(id) ?? 0) + 1);
    const rarity = Math.log((this.lengths.length + 1) / (counts.size + 0.5));
    const averageLength = this.#totalLength / this.lengths.length;
    return Array.from(counts, ([id, count]) => {
      const damping = saturation * (1 - lengthShare + (lengthShare * (this.lengths[id] ?? 0)) / averageLength);
      return { id, score: BOOSTS[this.#name] * rarity * (floor + (count * (saturation + 1)) / (count + damping)) };
    });
  }
}

/** It yields after each entry, so that a caller can keep its screen alive. */
export function* indexOf(entries: readonly Entry[]): Generator<void, TermIndex> {
  const index = new TermIndex();
  for (const entry of entries) yield index.add(entry);
  return index;
}

/** A common word can be rare in titles, so the whole index decides how much a term counts. */
export function matchesOf(index: TermIndex, terms: ReadonlyMap<string, number>): readonly Match[] {
  const ofTerms = [...terms].map(([term, weight]) => ({ weight, scores: index.scoresOf(term) }));
  const ownCount = ofTerms.at(-1)?.scores.size ?? 0;
  return ofTerms.flatMap(({ weight, scores }) => {
    const rarity = Math.sqrt(Math.log(1 + index.size / Math.max(ownCount, scores.size)));
    const best = Math.max(...scores.values());
    return Array.from(scores, ([id, score]) => ({ id, score: (weight * rarity * score) / best }));
  });
}

/** Each wish counts once for a group, with its best match. The best group gets the score 1. */
export function totals<Group>(
  ofWishes: readonly (readonly Match[])[],
  groupOf: (id: number) => Group | undefined,
): ReadonlyMap<Group, number> {
  const sums = new Map<Group, number>();
  for (const matches of ofWishes) {
    const best = new Map<Group | undefined, number>();
    for (const { id, score } of matches) best.set(groupOf(id), Math.max(score, best.get(groupOf(id)) ?? 0));
    for (const [group, score] of best) if (group !== undefined) sums.set(group, (sums.get(group) ?? 0) + score);
  }
  const top = Math.max(...sums.values());
  return new Map([...sums].map(([group, sum]) => [group, sum / top]));
}
