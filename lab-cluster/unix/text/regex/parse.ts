// Reads POSIX regular expressions as glibc does, with the GNU escapes `\w \W \s \S \b \B \< \>` and, in basic ones,
// `\+ \? \|`.
import type { Bytes } from '../../program.ts';
import { type ByteSet, byteClass, bytesFrom, complement, ignoringCase, union, wordBytes } from './byte-set.ts';
import type { Position, RegexNode } from './syntax.ts';

export interface Dialect {
  /** `( ) { } + ? |` are operators without a backslash. */
  readonly extended: boolean;
  readonly ignoreCase: boolean;
}

/** The largest count in an interval: RE_DUP_MAX. */
const MAX_COUNT = 32_767;
const MAX_NESTING = 250;

/** What is wrong with a pattern, as regerror words it. */
export class RegexSyntaxError extends Error {}

export function parseRegex(
  pattern: Bytes,
  dialect: Dialect,
): { readonly root: RegexNode; readonly groupCount: number } {
  const reader = new PatternReader(pattern, dialect);
  const root = reader.readChoice(0);
  return { root, groupCount: reader.closedGroups.size };
}

type Token =
  | { readonly kind: 'byte'; readonly set: ByteSet }
  | { readonly kind: 'position'; readonly at: Position }
  | { readonly kind: 'reference'; readonly group: number }
  | { readonly kind: 'repeat'; readonly literal: string; readonly min: number; readonly max: number }
  | { readonly kind: 'open' | 'close' | 'or' | 'end' };

const positions: Readonly<Record<string, Position>> = {
  b: 'wordEdge',
  B: 'noWordEdge',
  '<': 'wordStart',
  '>': 'wordEnd',
  '`': 'start',
  "'": 'end',
};

const spaces = byteClass('space') ?? new Uint8Array(256);
const namedSets: Readonly<Record<string, ByteSet>> = {
  w: wordBytes,
  W: complement(wordBytes),
  s: spaces,
  S: complement(spaces),
};

class PatternReader {
  readonly closedGroups = new Set<number>();
  readonly #pattern: Bytes;
  readonly #dialect: Dialect;
  #at = 0;
  #openedGroups = 0;
  /** True before the first item of an expression, a group or an alternative. */
  #atStart = true;

  constructor(pattern: Bytes, dialect: Dialect) {
    this.#pattern = pattern;
    this.#dialect = dialect;
  }

  readChoice(depth: number): RegexNode {
    if (depth > MAX_NESTING) throw new RegexSyntaxError('Regular expression too big');
    const options: RegexNode[] = [];
    for (;;) {
      this.#atStart = true;
      const { items, ended } = this.#readSequence(depth);
      options.push(items.length === 1 && items[0] !== undefined ? items[0] : { kind: 'sequence', items });
      if (ended !== 'or') break;
    }
    return choice(options);
  }

  #readSequence(depth: number): { readonly items: readonly RegexNode[]; readonly ended: 'or' | 'close' | 'end' } {
    const items: RegexNode[] = [];
    for (;;) {
      const token = this.#next(depth);
      switch (token.kind) {
        case 'end':
          if (depth > 0) throw new RegexSyntaxError('Unmatched ( or \\(');
          return { items, ended: 'end' };
        case 'close':
        case 'or':
          return { items, ended: token.kind };
        case 'open':
          items.push(this.#readGroup(depth));
          break;
        case 'repeat':
          this.#repeatLast(items, token);
          continue;
        default:
          items.push(token);
      }
      this.#atStart = token.kind === 'position' && token.at === 'start' && !this.#dialect.extended;
    }
  }

  #repeatLast(items: RegexNode[], { literal, min, max }: Extract<Token, { kind: 'repeat' }>): void {
    const last = this.#atStart ? undefined : items.pop();
    if (last !== undefined) items.push(repeat(last, min, max));
    else if (!this.#dialect.extended || literal.startsWith('{')) {
      // An operator that has nothing to repeat is an ordinary character. An extended expression ignores `* + ?` then.
      for (const byte of literal) items.push(this.#one(byte));
      this.#atStart = false;
    }
  }

  #readGroup(depth: number): RegexNode {
    this.#openedGroups += 1;
    const number = this.#openedGroups;
    const item = this.readChoice(depth + 1);
    this.closedGroups.add(number);
    return { kind: 'group', item };
  }

  #one(byte: string): Extract<RegexNode, { kind: 'byte' }> {
    const code = byte.charCodeAt(0);
    const set = bytesFrom(code, code);
    return { kind: 'byte', set: this.#dialect.ignoreCase ? ignoringCase(set) : set };
  }

  #next(depth: number): Token {
    const byte = this.#pattern[this.#at];
    if (byte === undefined) return { kind: 'end' };
    this.#at += 1;
    if (byte === '\\') return this.#escaped(depth);
    if (byte === '[') return { kind: 'byte', set: this.#readBracket() };
    if (byte === '.') return { kind: 'byte', set: bytesFrom(1, 255) };
    if (byte === '*') return { kind: 'repeat', literal: '*', min: 0, max: Infinity };
    if (byte === '^' && (this.#dialect.extended || this.#atStart)) return { kind: 'position', at: 'start' };
    if (byte === '$' && (this.#dialect.extended || this.#isBeforeEnd())) return { kind: 'position', at: 'end' };
    return (this.#dialect.extended ? this.#operator(byte, depth) : undefined) ?? this.#one(byte);
  }

  #escaped(depth: number): Token {
    const byte = this.#pattern[this.#at];
    if (byte === undefined) throw new RegexSyntaxError('Trailing backslash');
    this.#at += 1;
    const at = positions[byte];
    if (at !== undefined) return { kind: 'position', at };
    const set = namedSets[byte];
    if (set !== undefined) return { kind: 'byte', set };
    if (byte >= '1' && byte <= '9') {
      if (!this.closedGroups.has(Number(byte))) throw new RegexSyntaxError('Invalid back reference');
      return { kind: 'reference', group: Number(byte) };
    }
    return (this.#dialect.extended ? undefined : this.#operator(byte, depth)) ?? this.#one(byte);
  }

  /** The operators that need a backslash in basic expressions, and none in extended ones. */
  #operator(byte: string, depth: number): Token | undefined {
    switch (byte) {
      case '(':
        return { kind: 'open' };
      case ')':
        if (depth > 0) return { kind: 'close' };
        if (this.#dialect.extended) return undefined;
        throw new RegexSyntaxError('Unmatched ) or \\)');
      case '|':
        return { kind: 'or' };
      case '+':
        return { kind: 'repeat', literal: '+', min: 1, max: Infinity };
      case '?':
        return { kind: 'repeat', literal: '?', min: 0, max: 1 };
      case '{':
        return this.#readInterval();
      default:
        return undefined;
    }
  }

  #readInterval(): Token | undefined {
    const rest = this.#pattern.slice(this.#at, this.#at + 20);
    const found = (this.#dialect.extended ? /^(\d*)(,?)(\d*)\}/ : /^(\d*)(,?)(\d*)\\\}/).exec(rest);
    const [whole = '', from = '', comma = '', to = ''] = found ?? [];
    if (found === null || (from === '' && comma === '')) {
      if (this.#dialect.extended) return undefined;
      throw new RegexSyntaxError(
        this.#pattern.includes('\\}', this.#at) ? 'Invalid content of \\{\\}' : 'Unmatched \\{',
      );
    }
    const min = Number(from);
    const max = comma === '' ? min : to === '' ? Infinity : Number(to);
    if (min > max) throw new RegexSyntaxError('Invalid content of \\{\\}');
    if (min > MAX_COUNT || (max > MAX_COUNT && max !== Infinity))
      throw new RegexSyntaxError('Regular expression too big');
    this.#at += whole.length;
    return { kind: 'repeat', literal: `{${whole.replace('\\', '')}`, min, max };
  }

  /** True if `$` stands where a basic expression or group ends. */
  #isBeforeEnd(): boolean {
    return this.#at === this.#pattern.length || /^\\[)|]/.test(this.#pattern.slice(this.#at, this.#at + 2));
  }

  #readBracket(): ByteSet {
    const isNegated = this.#pattern[this.#at] === '^';
    if (isNegated) this.#at += 1;
    let set: ByteSet = new Uint8Array(256);
    for (let first = true; first || this.#pattern[this.#at] !== ']'; first = false) {
      const isStrayHyphen = !first && this.#pattern[this.#at] === '-' && this.#pattern[this.#at + 1] !== ']';
      const member = this.#readMember();
      if (isStrayHyphen) throw new RegexSyntaxError('Invalid range end');
      if (typeof member !== 'number') {
        set = union(set, member);
      } else if (
        this.#pattern[this.#at] === '-' &&
        this.#pattern[this.#at + 1] !== ']' &&
        this.#at + 1 < this.#pattern.length
      ) {
        this.#at += 1;
        const to = this.#readMember();
        if (typeof to !== 'number' || to < member) throw new RegexSyntaxError('Invalid range end');
        set.fill(1, member, to + 1);
      } else set[member] = 1;
    }
    this.#at += 1;
    if (this.#dialect.ignoreCase) set = ignoringCase(set);
    return isNegated ? complement(set) : set;
  }

  /** A byte, or the set of `[:class:]`. */
  #readMember(): number | ByteSet {
    const byte = this.#pattern.charCodeAt(this.#at);
    if (this.#at >= this.#pattern.length) throw new RegexSyntaxError('Unmatched [, [^, [:, [., or [=');
    const special = /^\[([:.=])(.*?)\1\]/s.exec(this.#pattern.slice(this.#at, this.#at + 40));
    if (special === null) {
      this.#at += 1;
      return byte;
    }
    const [whole, type, name = ''] = special;
    this.#at += whole.length;
    if (type === ':') {
      const set = byteClass(name);
      if (set === undefined) throw new RegexSyntaxError('Invalid character class name');
      return set;
    }
    if (name.length !== 1) throw new RegexSyntaxError('Invalid collation character');
    return name.charCodeAt(0);
  }
}

function choice(options: readonly RegexNode[]): RegexNode {
  const [first] = options;
  if (options.length === 1 && first !== undefined) return first;
  // `a|b` means the same as `[ab]`, which is simpler to match.
  const sets = options.flatMap((option) => (option.kind === 'byte' ? [option.set] : []));
  return sets.length === options.length ? { kind: 'byte', set: sets.reduce(union) } : { kind: 'choice', options };
}

function repeat(item: RegexNode, min: number, max: number): RegexNode {
  // `a**` means the same as `a*`, and takes exponential time if it is not simplified.
  if (item.kind === 'repeat' && item.max === Infinity && max === Infinity && item.min <= 1 && min <= 1) {
    return { ...item, min: Math.min(item.min, min) };
  }
  return { kind: 'repeat', item, min, max };
}
