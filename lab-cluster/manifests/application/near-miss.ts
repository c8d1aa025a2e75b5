// Decides whether a name is a mistyped form of another. It is strict, because a near miss turns "may exist elsewhere"
// into a warning.

/**
 * `typo`: case, separators, one or two letters, or the order of the words differ. `hash`: the existing name has
 * kustomize's suffix. `affix`: one name has more words, such as a release name. That is the weakest sign.
 */
export type Likeness = 'typo' | 'hash' | 'affix';

export interface NearName {
  readonly name: string;
  readonly likeness: Likeness;
}

const RANKS: Readonly<Record<Likeness, number>> = { hash: 0, typo: 1, affix: 2 };
const KUSTOMIZE_HASH = /^-[2456789bcdfghkmt]{10}$/;
/** Words that only repeat the kind of an object. */
const KIND_WORDS =
  /^(?:svc|services?|cm|conf|configs?|configmap|map|secrets?|pvc?|claim|volume|sa|serviceaccount|account|deploy|deployment)$/;
/** Words that tell the members of a family apart. */
const SIBLING_WORDS =
  /^(?:.|v?\d+|v\d\w*|dev|prod|production|test|testing|stage|staging|qa|canary|preview|stable|blue|green|old|new|read|write|reader|writer|ro|rw|primary|secondary|master|slave|leader|follower|replicas?|headless|internal|external|public|private|metrics|exporter|admin|ca|client|server|backup|init|db|ui|api|proxy|worker)$/;
/** Words that differ by a letter or two, and mean different things. */
const PAIRS = /^(?:https?|m?tls|grpcs?|amqps?|ldaps?|m[sy]sql|(?:in|ex)ternal|(?:in|e)gress)$/;
/** People write `mongo` for `mongodb`, and `postgres` for `postgresql`. */
const PRODUCT_ENDING = /(?<=^mongo|^maria|^influx|^couch)db$|(?<=^postgres)ql$|(?<=^rabbit)mq$/;

/** A name in the forms that are compared. */
interface Parts {
  readonly name: string;
  readonly words: readonly string[];
  /** The words without separators. */
  readonly text: string;
  /** The same without digits. */
  readonly letters: string;
  readonly stem: string;
}

/**
 * Undefined if the names are equal, unrelated, or plausibly those of siblings: `db-1` and `db-2`, `shop` and
 * `shop-canary`.
 */
export function likenessOf(written: string, existing: string): Likeness | undefined {
  return compare(partsOf(written), partsOf(existing));
}

/**
 * The names that `written` may stand for, the most probable first. It reads all names, so use a `NameIndex` for many.
 */
export function nearMisses(written: string, names: Iterable<string>): readonly NearName[] {
  return ranked(partsOf(written), [...names].map(partsOf));
}

/** A name without the words that only repeat its kind: `shop` of `shop-svc`. */
export function stemOf(name: string): string {
  return partsOf(name).stem;
}

/** How many names on each side of its place in the alphabet a name is compared with. */
const NEIGHBOURS = 5;

/** Finds near misses among many names in logarithmic time. */
export class NameIndex {
  readonly #forwards: readonly string[];
  /** Each name written backwards, sorted, and the way back. */
  #backwards: { readonly sorted: readonly string[]; readonly names: ReadonlyMap<string, string> } | undefined;
  readonly #parts = new Map<string, Parts>();
  readonly #near = new Map<string, readonly NearName[]>();

  constructor(names: Iterable<string>) {
    this.#forwards = [...new Set(names)].sort();
  }

  /**
   * Simplified: a mistyped name keeps its beginning or its end, so only the names that share most of either are
   * compared.
   */
  candidates(written: string): readonly string[] {
    if (this.#forwards.length <= 8 * NEIGHBOURS) return this.#forwards;
    if (this.#backwards === undefined) {
      const names = new Map(this.#forwards.map((name) => [reversed(name), name]));
      this.#backwards = { sorted: [...names.keys()].sort(), names };
    }
    const { sorted, names } = this.#backwards;
    return [
      ...new Set([
        ...neighbours(this.#forwards, written),
        ...neighbours(sorted, reversed(written)).map((name) => names.get(name) ?? ''),
      ]),
    ];
  }

  near(written: string): readonly NearName[] {
    const near =
      this.#near.get(written) ??
      ranked(
        partsOf(written),
        this.candidates(written).map((name) => this.#partsOf(name)),
      );
    this.#near.set(written, near);
    return near;
  }

  #partsOf(name: string): Parts {
    const parts = this.#parts.get(name) ?? partsOf(name);
    this.#parts.set(name, parts);
    return parts;
  }
}

function partsOf(name: string): Parts {
  const words = name.toLowerCase().match(/[^-_./:]+/g) ?? [];
  const text = words.join('');
  return {
    name,
    words,
    text,
    letters: text.replace(/\d/g, ''),
    stem: words.filter((word) => !KIND_WORDS.test(word)).join('-') || name,
  };
}

function ranked(written: Parts, names: readonly Parts[]): readonly NearName[] {
  const near: NearName[] = [];
  for (const existing of names) {
    const likeness = compare(written, existing);
    if (likeness !== undefined) near.push({ name: existing.name, likeness });
  }
  const gap = ({ name }: NearName): number => Math.abs(name.length - written.name.length);
  return near.sort((a, b) => RANKS[a.likeness] - RANKS[b.likeness] || gap(a) - gap(b));
}

function compare(written: Parts, existing: Parts): Likeness | undefined {
  if (written.name === existing.name) return undefined;
  if (existing.name.startsWith(written.name) && KUSTOMIZE_HASH.test(existing.name.slice(written.name.length)))
    return 'hash';
  if (written.letters === existing.letters)
    return written.text === existing.text && written.letters !== '' ? 'typo' : undefined;
  const [left, right] = [written.words, existing.words];
  if (left.length === right.length) {
    const differing = left.flatMap((word, index) =>
      word === right[index] ? [] : [[word, right[index] ?? ''] as const],
    );
    if (differing.length <= 2 && differing.every(([word, other]) => isMistyped(word, other))) return 'typo';
    if (written.text.length === existing.text.length && left.toSorted().join() === right.toSorted().join())
      return 'typo';
  }
  if (written.stem === existing.stem) return 'affix';
  return (left.length < right.length ? hasMoreWords(right, left) : hasMoreWords(left, right)) ? 'affix' : undefined;
}

function neighbours(sorted: readonly string[], name: string): readonly string[] {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle] ?? '') < name) low = middle + 1;
    else high = middle;
  }
  return sorted.slice(Math.max(0, low - NEIGHBOURS), low + NEIGHBOURS);
}

function reversed(name: string): string {
  return name.split('').reverse().join('');
}

function isMistyped(left: string, right: string): boolean {
  if ((PAIRS.test(left) && PAIRS.test(right)) || (SIBLING_WORDS.test(left) && SIBLING_WORDS.test(right))) return false;
  if (left.replace(/\D/g, '') !== right.replace(/\D/g, '')) return false;
  const shorter = Math.min(left.length, right.length);
  if (shorter < 3) return false;
  if (shorter >= 5 && left.replace(PRODUCT_ENDING, '') === right.replace(PRODUCT_ENDING, '')) return true;
  // One other letter makes another short word (`app`, `api`), and so does another last letter (`servicea`, `serviceb`).
  if (left.length === right.length && (shorter < 5 || left.slice(0, -1) === right.slice(0, -1)))
    return left.split('').sort().join('') === right.split('').sort().join('') && isWithinEdits(left, right, 1);
  return isWithinEdits(left, right, shorter >= 8 && left[0] === right[0] ? 2 : 1);
}

/** An edit inserts, deletes or replaces a letter, or swaps two neighbours. */
function isWithinEdits(left: string, right: string, edits: number): boolean {
  if (left === right) return true;
  if (edits === 0 || Math.abs(left.length - right.length) > edits) return false;
  let at = 0;
  while (left[at] === right[at]) at++;
  const rest = (inLeft: number, inRight: number): boolean =>
    isWithinEdits(left.slice(at + inLeft), right.slice(at + inRight), edits - 1);
  return (
    rest(1, 1) || rest(1, 0) || rest(0, 1) || (left[at] === right[at + 1] && left[at + 1] === right[at] && rest(2, 2))
  );
}

/** Whether `longer` is `shorter` with up to two more words in one place. */
function hasMoreWords(longer: readonly string[], shorter: readonly string[]): boolean {
  const count = longer.length - shorter.length;
  if (count < 1 || count > 2 || shorter.length === 0) return false;
  const differing = shorter.findIndex((word, index) => word !== longer[index]);
  const at = differing < 0 ? shorter.length : differing;
  if (shorter.slice(at).join() !== longer.slice(at + count).join()) return false;
  return !longer.slice(at, at + count).some((word) => SIBLING_WORDS.test(word));
}
