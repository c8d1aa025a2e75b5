// Translates the patterns of vi into those of JavaScript, and rejects what could take too long there.
import { isRiskyPattern } from '../../../base/text/user-pattern.ts';
import { notSimulated, refuse } from './failure.ts';
import type { Options } from './options.ts';

export interface Match {
  readonly start: number;
  readonly end: number;
  /** The whole match, then each group. */
  readonly groups: readonly (string | undefined)[];
}

export interface Pattern {
  /** How many line breaks a match can contain. */
  readonly lineBreaks: number;
  /** A match begins in the first line of `text`. */
  find(text: string, from: number): Match | undefined;
}

const WORD = '[\\p{L}\\p{N}_]';
const LINE_START = '(?<![^\\n])';
const LINE_END = '(?![^\\n])';
const CLASSES: Readonly<Record<string, string>> = {
  s: ' \\t',
  d: '0-9',
  w: '\\w',
  a: 'A-Za-z',
  l: 'a-z',
  u: 'A-Z',
  x: '0-9A-Fa-f',
  h: 'A-Za-z_',
};
const NAMED_CLASSES: Readonly<Record<string, string>> = {
  alnum: '0-9A-Za-z',
  alpha: 'A-Za-z',
  blank: ' \\t',
  digit: '0-9',
  lower: 'a-z',
  punct: '!-\\/:-@\\[-`\\{-~',
  space: ' \\t\\r\\f\\v',
  upper: 'A-Z',
  xdigit: '0-9A-Fa-f',
};
const ESCAPES: Readonly<Record<string, string>> = { t: '\\t', r: '\\r', e: '\\x1b', n: '\\n' };
const OPERATORS: Readonly<Record<string, string>> = {
  '.': '[^\\n]',
  '+': '+',
  '=': '?',
  '?': '?',
  '(': '(',
  ')': ')',
  '|': '|',
  '<': `(?<!${WORD})(?=${WORD})`,
  '>': `(?<=${WORD})(?!${WORD})`,
};
/** The signs that are operators without a backslash, for `\v`, `\m`, `\M` and `\V`. */
const MAGIC: Readonly<Record<string, string>> = { v: '^$.*[~()|+=?{<>%@&', m: '^$.*[~', M: '^$', V: '' };
const MAX_STEPS = 2e9;
const MAX_LINE_BREAKS = 50;

export function compilePattern(
  pattern: string,
  { ignorecase, smartcase }: Pick<Options, 'ignorecase' | 'smartcase'>,
): Pattern {
  const hasCapitals = /\p{Lu}/u.test(pattern.replace(/\\./g, ''));
  const translation = new Translation(pattern, { ignoresCase: ignorecase && !(smartcase && hasCapitals) });
  const source = translation.run();
  if (isRiskyPattern(source.replaceAll(WORD, 'w')) || /\|[^()]*\)[*+{]/.test(source))
    notSimulated('patterns that repeat a choice or a repetition');
  let regex: RegExp;
  try {
    regex = new RegExp(source, translation.ignoresCase ? 'giu' : 'gu');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    refuse(/Unterminated group/.test(error.message) ? 'E54: Unmatched \\(' : `E383: Invalid search string: ${pattern}`);
  }
  const breaks = source.replaceAll(/\[\^[^\]]*\]|\\\\/g, '').match(/\\n\)?[*+{]?/g) ?? [];
  const wideLoops = source.match(/\[\^[^\]]*\]\)?[*+{]/g)?.length ?? 0;
  const degree = Math.max(wideLoops, (source.match(/[*+]/g)?.length ?? 0) / 2);
  return {
    lineBreaks: breaks.some((text) => /[*+{]/.test(text)) ? MAX_LINE_BREAKS : breaks.length,
    find(text, from) {
      if ((text.length / Math.max(1, degree)) ** (degree + 1) > MAX_STEPS)
        refuse("E363: Pattern uses more memory than 'maxmempattern'");
      regex.lastIndex = from;
      const found = regex.exec(text);
      if (found === null || (breaks.length > 0 && found.index > text.indexOf('\n'))) return undefined;
      return { start: found.index, end: found.index + found[0].length, groups: found };
    },
  };
}

/**
 * Divides a text at the first delimiter that no backslash or bracket protects. The rest is undefined without a
 * delimiter.
 */
export function splitPattern(text: string, delimiter: string): readonly [pattern: string, rest: string | undefined] {
  let pattern = '';
  for (const { 0: part, index } of text.matchAll(/\\.|\[\^?\]?(?:\[:\w+:\]|\\.|[^\]\\])*\]|./gs)) {
    if (part === delimiter) return [pattern, text.slice(index + 1)];
    pattern += part === '\\?' && delimiter === '?' ? '?' : part;
  }
  return [pattern, undefined];
}

class Translation {
  ignoresCase: boolean;
  #rest: string;
  #source = '';
  #magic = MAGIC['m'] ?? '';
  #closing = '';

  constructor(pattern: string, { ignoresCase }: { readonly ignoresCase: boolean }) {
    this.#rest = pattern;
    this.ignoresCase = ignoresCase;
  }

  run(): string {
    while (this.#rest !== '') {
      const [token = '', slash, sign = ''] = this.#take(/^(\\)?(.)/su) ?? [];
      const isSign = MAGIC['v']?.includes(sign) === true;
      const isOperator = isSign && this.#magic.includes(sign) === (slash === undefined);
      const part = isOperator
        ? this.#operator(sign)
        : token === sign || !/\w/.test(sign)
          ? literal(sign)
          : this.#escape(sign);
      this.#source += part;
    }
    return this.#source + this.#closing;
  }

  #take(pattern: RegExp): RegExpExecArray | undefined {
    const found = pattern.exec(this.#rest) ?? undefined;
    this.#rest = this.#rest.slice(found?.[0].length ?? 0);
    return found;
  }

  #operator(sign: string): string {
    const isAtStart = /(?:^|(?<!\\)[(|]|\(\?:|\\n)$/.test(this.#source);
    const isVeryMagic = this.#magic === MAGIC['v'];
    if (sign === '^') return isAtStart || isVeryMagic ? LINE_START : '\\^';
    if (sign === '$') return isVeryMagic || /^(?:$|\\[|)ncC])/.test(this.#rest) ? LINE_END : '\\$';
    if (sign === '*') return isAtStart || this.#source.endsWith(LINE_START) ? '\\*' : '*';
    if (sign === '[') return this.#collection();
    if (sign === '~') refuse('E33: No previous substitute regular expression');
    if (sign === '%' && this.#take(/^\(/) !== undefined) return '(?:';
    if (sign !== '{') return OPERATORS[sign] ?? notSimulated(`\\${sign} in a pattern`);
    const [, lazy, min, comma, max] = this.#take(/^(-?)(\d*)(,?)(\d*)\\?\}/) ?? refuse('E554: Syntax error in \\{...}');
    return `{${min || 0}${comma === '' && min !== '' ? '' : `,${max}`}}${lazy === '' ? '' : '?'}`;
  }

  #escape(letter: string): string {
    const members = CLASSES[letter.toLowerCase()];
    if (members !== undefined) return letter in CLASSES ? `[${members}]` : `[^${members}\\n]`;
    if (/[1-9]/.test(letter)) return `\\${letter}`;
    if (letter === 'c' || letter === 'C') this.ignoresCase = letter === 'c';
    else if (letter in MAGIC) this.#magic = MAGIC[letter] ?? '';
    else if (letter === 'z' && this.#take(/^s/) !== undefined) this.#source = `(?<=${this.#source})`;
    else if (letter === 'z' && this.#take(/^e/) !== undefined)
      [this.#source, this.#closing] = [`${this.#source}(?=`, ')'];
    else return letter === 'k' ? WORD : (ESCAPES[letter] ?? notSimulated(`\\${letter} in a pattern`));
    return '';
  }

  #collection(): string {
    const [, negation, body] = this.#take(/^(\^?)(\]?(?:\[:\w+:\]|\\.|[^\]\\])*)\]/s) ?? [];
    if (body === undefined || body === '') return body === undefined ? '\\[' : `\\[${literal(negation ?? '')}\\]`;
    const members = body.replace(/\[:(\w+):\]|\\(.)|[[\]^]/gs, (part, name?: string, escaped?: string) => {
      if (name !== undefined)
        return Object.hasOwn(NAMED_CLASSES, name) ? (NAMED_CLASSES[name] ?? '') : notSimulated(part);
      if (escaped === undefined) return `\\${part}`;
      return ESCAPES[escaped] ?? ('\\]^-'.includes(escaped) ? part : `\\\\${literal(escaped)}`);
    });
    return negation === '' ? `[${members}]` : `[^\\n${members.replace(/^-/, '\\-')}]`;
  }
}

function literal(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&');
}
