// Reads a query: which terms can stand for each of its words, and how much each word says.
import MiniSearch from 'minisearch';
import {
  isFiller,
  isSubject,
  isWeak,
  OWN_NAME,
  stemOf,
  synonymsOf,
  termsIn,
  withoutSmallTalk,
  wordsOf,
} from './search-words.ts';
import type { TermIndex } from './term-index.ts';

/** One word of the query. */
export interface Wish {
  /** What can stand for it, with weights up to 1. The word itself is last. */
  readonly terms: ReadonlyMap<string, number>;
  /** How much it counts for a passage. */
  readonly rarity: number;
  /** How much it counts for an answer. */
  readonly importance: number;
  /** Its stem, if it is a subject of Kubernetes, or a name such as PostStartHook. */
  readonly subject: string | undefined;
  readonly isWeak: boolean;
  readonly isKnown: boolean;
}

const MAX_WISHES = 32;
const SYNONYM_WEIGHT = 0.5;
const GUESS_WEIGHT = 0.8;
const IMPORTANCE = { weak: 0.5, other: 1.5, asked: 2.5, subject: 3 };
const MAX_RARITY = 4.5;
const MAX_WORD_LENGTH = 40;
const LETTERS_FOR_A_TYPO = 5;
const NAME_IN_PARTS = /[a-z]{2}[A-Z]/;
/** In a pasted message: addresses, the generated names of pods, and ages. */
const PARTICULARS =
  /https?:\/\/\S+|\b\d+(?:\.\d+){3}(?::\d+)?|\b[a-z][a-z\d-]*-(?=[a-z]*\d)[a-z\d]{5,10}\b\S*|\bx\d+ over|\b(?:\d+[dhm])?\d+[sh]\b/g;
/** Of a pasted `kubectl get pods`, only the status counts. A running pod may also be unready, or have restarts. */
const POD_HEADER = /\bNAME\s+READY\s+STATUS\s+RESTARTS\s+AGE\b/g;
const POD_ROW = /\b[a-z][a-z\d.-]*\s+(\d+)\/(\d+)\s+([A-Z]\S+)\s+(\d+)(?: \(\w+ ago\))?\s+\d\w*/g;
/** The names of objects in an error of kubectl say nothing, even if a lesson also has a "shop". */
const KUBECTL_ERROR = /^\s*error(?::| from server)/i;
const OBJECT_NAME = /(?<=[a-z])(?<!field|type) "[a-z][a-z\d-]*"/g;

export class Vocabulary {
  readonly #index: TermIndex;
  readonly #counts = new Map<string, number>();
  readonly #askedTerms: ReadonlySet<string>;
  readonly #plainWords: ReadonlySet<string>;
  /** Whole words, because a typo changes how a word is shortened to its stem. */
  readonly #spellings = new MiniSearch({ fields: ['text'] });

  /**
   * `index` has whole pages. `asked`: the questions of all answers. A typo is corrected only to a word of these or of
   * `headings`.
   */
  constructor(index: TermIndex, asked: string, headings: string) {
    this.#index = index;
    this.#askedTerms = termsIn(asked);
    const words = [...new Set(wordsOf(`${asked} ${headings}`))];
    this.#plainWords = new Set(words.map((word) => word.charAt(0).toLowerCase() + word.slice(1)));
    this.#spellings.add({ id: 0, text: words.join(' ') });
  }

  /** Rarity alone would overrate the small talk of a title, and underrate "Service". */
  importanceOf(stem: string): number {
    if (isWeak(stem)) return IMPORTANCE.weak;
    if (isSubject(stem)) return IMPORTANCE.subject;
    return Math.min(this.#rarityOf(stem), this.#askedTerms.has(stem) ? IMPORTANCE.asked : IMPORTANCE.other);
  }

  wishesOf(query: string): readonly Wish[] {
    const text = withoutParticulars(withoutSmallTalk(query));
    const ownNames = new Set(wordsOf(text.match(OWN_NAME)?.join(' ') ?? ''));
    const words = this.wordsIn(text).filter((word) => this.#count(stemOf(word)) > 0 || !ownNames.has(word));
    const wishes = words.map((word) => this.#wishOf(word, { isLast: word === words.at(-1) }));
    const kept = wishes.toSorted((a, b) => b.importance - a.importance).slice(0, MAX_WISHES);
    return withQuietAsides(wishes.filter((wish) => kept.includes(wish)));
  }

  /** One for each stem, and without fillers. "back up" becomes "backup". */
  wordsIn(text: string): readonly string[] {
    const words: string[] = [];
    for (const word of wordsOf(text)) {
      if (this.#isCompound(words.at(-1) ?? '', word)) words.push(`${words.pop()}${word}`);
      else words.push(word);
    }
    const telling = words.filter((word) => !isFiller(word));
    return [...new Map(telling.map((word) => [stemOf(word), word])).values()];
  }

  /** A name such as nodeName is no compound, because its parts are terms already. */
  #isCompound(first: string, second: string): boolean {
    return (
      first !== '' && !isFiller(first) && second.length > 1 && this.#plainWords.has(`${first}${second}`.toLowerCase())
    );
  }

  #wishOf(word: string, place: { readonly isLast: boolean }): Wish {
    const stem = stemOf(word);
    const isKnown = this.#count(stem) > 0;
    const synonyms = synonymsOf(stem);
    const guesses = isKnown || synonyms.length > 0 || isWeak(stem) ? [] : this.#guessesFor(word.toLowerCase(), place);
    const terms = new Map([
      ...guesses.map((term) => [term, GUESS_WEIGHT] as const),
      // If no page uses the reader's word, its synonyms are all that can match.
      ...synonyms.map((term) => [term, isKnown ? SYNONYM_WEIGHT : 1] as const),
      [stem, 1],
    ]);
    const meant = isKnown ? [stem] : [...terms.keys()];
    const importance = Math.max(...meant.map((term) => this.importanceOf(term)));
    return {
      terms,
      importance,
      rarity: Math.min(...meant.map((term) => this.#rarityOf(term))),
      subject: NAME_IN_PARTS.test(word) ? stem : meant.find(isSubject),
      isWeak: isWeak(stem),
      isKnown: isKnown || terms.size > 1,
    };
  }

  /** An unknown word has two letters swapped or another typo, or is not finished yet. */
  #guessesFor(word: string, { isLast }: { readonly isLast: boolean }): readonly string[] {
    if (word.length > MAX_WORD_LENGTH) return [];
    const swaps = Array.from(
      word.slice(1),
      (letter, at) => word.slice(0, at) + letter + word.charAt(at) + word.slice(at + 2),
    );
    const similar = this.#spellings.search(word, {
      prefix: isLast,
      fuzzy: Math.floor(word.length / LETTERS_FOR_A_TYPO),
    });
    const spelt = [...(word.length > 3 ? swaps : []), ...similar.flatMap(({ terms }) => terms)].map(stemOf);
    const completed = isLast ? this.#index.termsStartingWith(word) : [];
    return [...new Set([...spelt, ...completed])].filter(
      (term) => term.startsWith(word.charAt(0)) && this.#count(term) > 0,
    );
  }

  #rarityOf(stem: string): number {
    return isWeak(stem) ? IMPORTANCE.weak : Math.min(MAX_RARITY, Math.log(1 + this.#index.size / this.#count(stem)));
  }

  #count(stem: string): number {
    const count = this.#counts.get(stem) ?? this.#index.scoresOf(stem).size;
    if (count > 0) this.#counts.set(stem, count);
    return count;
  }
}

function withoutParticulars(text: string): string {
  const plain = text.replace(POD_HEADER, ' ').replace(POD_ROW, statusOf);
  return (KUBECTL_ERROR.test(plain) ? plain.replace(OBJECT_NAME, ' ') : plain).replace(PARTICULARS, ' ');
}

/** A word such as Pending is also the status of other kinds. */
function statusOf(_row: string, ready: string, all: string, status: string, restarts: string): string {
  if (status === 'Running' && ready !== all) return 'pod Running, not ready';
  if (status === 'Running' && restarts !== '0') return 'pod keeps restarting';
  return NAME_IN_PARTS.test(status) ? status : `pod ${status}`;
}

/** However long a title is, its weak words together count as two, and so do those that no question has. */
function withQuietAsides(wishes: readonly Wish[]): readonly Wish[] {
  return wishes.map((wish) => {
    if (wish.importance !== IMPORTANCE.weak && wish.importance !== IMPORTANCE.other) return wish;
    const alike = wishes.filter(({ importance }) => importance === wish.importance).length;
    return { ...wish, importance: wish.importance * Math.min(1, 2 / alike) };
  });
}

/** From 0 to 1: how much of the query a text with these terms is about. */
export function coverage(wishes: readonly Wish[], terms: ReadonlySet<string>): number {
  let [found, all] = [0, 0];
  for (const wish of wishes) {
    let best = 0;
    for (const [term, weight] of wish.terms) if (terms.has(term)) best = Math.max(best, weight);
    found += Math.sqrt(best) * wish.importance;
    all += wish.importance;
  }
  return all === 0 ? 0 : found / all;
}
