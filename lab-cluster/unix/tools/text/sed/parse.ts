// Reads a sed script. Accepts what busybox accepts, and GNU's `first~step`, `/re/I`, `F`, `z`, `Q` and exit codes.
import type { Bytes } from '../../../program.ts';
import { compileOrFail } from '../../../text/line-pattern.ts';
import type { Regex } from '../../../text/regex/regex.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import {
  type Action,
  type Address,
  type AddressRange,
  type CaseChange,
  type Command,
  type SimpleName,
  simpleNames,
} from './script.ts';

export interface SedDialect {
  readonly isExtended: boolean;
  /** Has GNU's errors, and `\u \U \l \L \E` in replacements. */
  readonly isGnu: boolean;
}

export function parseScript(text: Bytes, dialect: SedDialect): readonly Command[] {
  const reader = new ScriptReader(text, dialect);
  return reader.read();
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', f: '\f', v: '\v', a: '\x07' };

class ScriptReader {
  readonly #text: Bytes;
  readonly #isExtended: boolean;
  readonly #isGnu: boolean;
  readonly #commands: Command[] = [];
  readonly #labels = new Map<Bytes, number>();
  readonly #open: Extract<Action, { kind: 'open' }>[] = [];
  #at = 0;
  /** The command that is being read. */
  #commandName = '';

  constructor(text: Bytes, { isExtended, isGnu }: SedDialect) {
    this.#text = text;
    this.#isExtended = isExtended;
    this.#isGnu = isGnu;
  }

  read(): readonly Command[] {
    for (;;) {
      this.#skip(/[\s;]*/y);
      if (this.#at >= this.#text.length) break;
      this.#readCommand();
    }
    for (const { action } of this.#commands) {
      if (action.kind !== 'jump') continue;
      const target = action.label === '' ? this.#commands.length : this.#labels.get(action.label);
      if (target === undefined) throw new ToolFailure(`can't find label for jump to '${action.label}'`);
      action.target = target;
    }
    if (this.#open.length > 0)
      throw this.#isGnu
        ? new ToolFailure("-e expression #1, char 0: unmatched `{'")
        : new ToolFailure('unterminated {');
    return this.#commands;
  }

  #readCommand(): void {
    const address = this.#readRange();
    this.#skip(/[ \t]*/y);
    const isNegated = this.#skip(/!/y) !== '';
    this.#skip(/[ \t]*/y);
    const name = this.#text.charAt(this.#at);
    this.#at += 1;
    this.#commandName = name;
    if (name === '') throw this.#failure('missing command', 'missing command');
    if (name === '#') this.#skip(/.*/y);
    else if (name === ':') this.#labels.set(this.#readLabel(), this.#commands.length);
    else if (name === '}') {
      const opening = this.#open.pop();
      if (opening !== undefined) opening.end = this.#commands.length;
    } else {
      if ((this.#isGnu ? '=' : 'air').includes(name) && address?.to !== undefined)
        throw this.#failure(`command '${name}' uses only one address`, 'command only uses one address');
      this.#commands.push({ address, isNegated, action: this.#readAction(name) });
    }
  }

  #readAction(name: string): Action {
    switch (name) {
      case '{': {
        const action: Extract<Action, { kind: 'open' }> = { kind: 'open', end: 0 };
        this.#open.push(action);
        return action;
      }
      case 'a':
      case 'i':
      case 'c':
        return { kind: 'text', name, text: this.#readText() };
      case 'r':
      case 'w':
        return { kind: 'file', name, path: this.#readPath() };
      case 'b':
      case 't':
      case 'T':
        return { kind: 'jump', name, label: this.#readLabel(), target: 0 };
      case 'q':
      case 'Q':
        this.#skip(/[ \t]*/y);
        return { kind: 'quit', isSilent: name === 'Q', exitCode: Number(this.#skip(/\d*/y)) };
      case 's':
        return this.#readSubstitution();
      case 'y':
        return this.#readTranslation();
      default:
        if (!isSimple(name)) throw this.#failure(`unsupported command ${name}`, `unknown command: \`${name}'`);
        return { kind: 'simple', name };
    }
  }

  #readRange(): AddressRange | undefined {
    const from = this.#readAddress();
    if (from === undefined) return undefined;
    if (this.#skip(/,/y) === '') return from.kind === 'line' && from.line === 0 ? undefined : { from, to: undefined };
    this.#skip(/[ \t]*/y);
    const [sign, digits] = [this.#skip(/[+~]/y), this.#skip(/\d*/y)];
    if (sign === '+' && digits !== '') return { from, to: { kind: 'count', lines: Number(digits) } };
    if (sign === '~' && digits !== '') return { from, to: { kind: 'multiple', of: Number(digits) } };
    const to: Address | undefined = digits === '' ? this.#readAddress() : { kind: 'line', line: Number(digits) };
    if (to === undefined || sign !== '') throw this.#failure('no address after comma', "unexpected `,'");
    return { from, to };
  }

  #readAddress(): Address | undefined {
    const digits = this.#skip(/\d+/y);
    if (digits !== '') {
      const step = this.#skip(/~\d+/y);
      return step === ''
        ? { kind: 'line', line: Number(digits) }
        : { kind: 'step', first: Number(digits), step: Number(step.slice(1)) };
    }
    if (this.#skip(/\$/y) !== '') return { kind: 'last' };
    const opening = this.#skip(/\/|\\[^\n]/y);
    if (opening === '') return undefined;
    const pattern = this.#readUntil(opening.slice(-1), true);
    return { kind: 'regex', regex: this.#compile(pattern, this.#skip(/I/y) !== '') };
  }

  #compile(pattern: Bytes, ignoreCase: boolean): Regex | undefined {
    const text = pattern.replace(/\\([^])/g, (whole, letter: string) => escapes[letter] ?? whole);
    return pattern === '' ? undefined : compileOrFail(text, this.#isExtended, ignoreCase);
  }

  #readSubstitution(): Action {
    const delimiter = this.#text.charAt(this.#at);
    this.#at += 1;
    const pattern = this.#readUntil(delimiter, true);
    const replacement = splitReplacement(this.#readUntil(delimiter, false), this.#isGnu);
    const flags = this.#skip(/(?:\d+|[gpiI]|[ \t]+(?=[gpiIw\d]))*/y);
    const writes = this.#skip(/w/y) !== '';
    const writesTo = writes ? this.#readPath() : undefined;
    if (!writes && !/[\s;}#]/.test(this.#text[this.#at] ?? ';')) {
      this.#at += 1;
      throw this.#failure('bad option in substitution expression', "unknown option to `s'");
    }
    const regex = this.#compile(pattern, /i/i.test(flags));
    const highest = replacement.reduce<number>(
      (most, part) => (typeof part === 'number' ? Math.max(most, part) : most),
      0,
    );
    if (regex !== undefined && highest > regex.groupCount)
      replacement.forEach((part, index) => part === highest && (replacement[index] = ''));
    const number = Number(/\d+/.exec(flags)?.[0] ?? 1);
    const isGlobal = flags.includes('g') || number === 0;
    return {
      kind: 'substitute',
      regex,
      replacement,
      first: isGlobal ? 1 : number,
      isGlobal,
      prints: flags.includes('p'),
      writesTo,
    };
  }

  #readTranslation(): Action {
    const delimiter = this.#text.charAt(this.#at);
    this.#at += 1;
    const from = unescapeText(this.#readUntil(delimiter, false));
    const to = unescapeText(this.#readUntil(delimiter, false));
    if (this.#isGnu && from.length !== to.length)
      throw this.#failure('', "strings for `y' command are different lengths");
    // busybox accepts strings of different lengths, and leaves the other bytes alone.
    return {
      kind: 'translate',
      bytes: new Map(Array.from(from.slice(0, to.length), (byte, index) => [byte, to.charAt(index)])),
    };
  }

  /** Reads up to a delimiter. In a pattern, a delimiter in brackets is an ordinary character. */
  #readUntil(delimiter: string, isPattern: boolean): Bytes {
    const start = this.#at;
    for (let bracket = -1; this.#at < this.#text.length; this.#at++) {
      const byte = this.#text.charAt(this.#at);
      if (bracket !== -1) {
        if (byte === ']' && this.#at > bracket) bracket = -1;
        else if (byte === '[' && /[:.=]/.test(this.#text.charAt(this.#at + 1))) {
          const end = this.#text.indexOf(`${this.#text.charAt(this.#at + 1)}]`, this.#at + 2);
          if (end !== -1) this.#at = end + 1;
        }
      } else if (byte === '\\') this.#at += 1;
      else if (byte === delimiter) {
        this.#at += 1;
        return this.#text.slice(start, this.#at - 1);
      } else if (byte === '[' && isPattern) bracket = this.#at + (this.#text[this.#at + 1] === '^' ? 2 : 1);
    }
    throw this.#failure(
      `unmatched '${delimiter}'`,
      `unterminated ${this.#commandName === 's' || this.#commandName === 'y' ? `\`${this.#commandName}' command` : 'address regex'}`,
    );
  }

  #readLabel(): Bytes {
    this.#skip(/[ \t]*/y);
    return this.#skip(/[^\s;]*/y);
  }

  #readPath(): Bytes {
    this.#skip(/[ \t]*/y);
    const path = this.#skip(/[^\n]*/y);
    if (path === '') throw new ToolFailure('empty filename');
    return path;
  }

  /** The text of `a`, `i` and `c`: to the end of the line, and on after a backslash. */
  #readText(): Bytes {
    this.#skip(/[ \t]*(?:\\\n|\\(?=[^\n])|\\$)?/y);
    const text = this.#skip(/(?:\\[^]|[^\\\n])*\\?/y);
    return `${unescapeText(text.replace(/^((?:\\[^]|[^\\])*)\\$/, '$1\n'))}\n`;
  }

  #failure(busybox: Bytes, gnu: Bytes): ToolFailure {
    return new ToolFailure(
      this.#isGnu ? `-e expression #1, char ${Math.min(this.#at, this.#text.length)}: ${gnu}` : busybox,
    );
  }

  /** Moves over a match of a sticky expression, and returns it. */
  #skip(expression: RegExp): Bytes {
    expression.lastIndex = this.#at;
    const found = expression.exec(this.#text)?.[0] ?? '';
    this.#at += found.length;
    return found;
  }
}

function isSimple(name: string): name is SimpleName {
  return simpleNames.some((known) => known === name);
}

function unescapeText(text: Bytes): Bytes {
  return text.replace(/\\([^])/g, (_, letter: string) => escapes[letter] ?? letter);
}

/** Texts and numbers of groups: `a\1&` becomes `a`, 1, 0. */
function splitReplacement(text: Bytes, hasCases: boolean): (Bytes | number | CaseChange)[] {
  const parts = hasCases ? /\\[\dulULE]|&|(?:\\[^\dulULE]|[^\\&])+|\\/g : /\\\d|&|(?:\\[^\d]|[^\\&])+|\\/g;
  return (text.match(parts) ?? []).map((part) => {
    if (hasCases && /^\\[ulULE]$/.test(part)) return { changesTo: part.charAt(1) as CaseChange['changesTo'] };
    if (part === '&') return 0;
    return /^\\\d$/.test(part) ? Number(part.slice(1)) : unescapeText(part);
  });
}
