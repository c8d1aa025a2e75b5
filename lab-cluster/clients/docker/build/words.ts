// Replaces the variables in the arguments of an instruction, and removes their quotes. Models BuildKit's
// frontend/dockerfile/shell.
import { compilePattern, matches } from '../../../unix/shell/expand/pattern.ts';
import { BuildError } from './dockerfile.ts';

export interface Scope {
  readonly escape: string;
  readonly variables: ReadonlyMap<string, string>;
}

const MAX_DEPTH = 20;
const MAX_CHARACTERS = 131_072;

/** Splits at spaces outside of quotes, and keeps the quotes. */
export function splitWords(text: string, escape: string): readonly string[] {
  const words = [''];
  let quote = '';
  for (let at = 0; at < text.length; at++) {
    let part = text.charAt(at);
    if (part === escape && quote !== "'") part += text.charAt(++at);
    else if (part === quote) quote = '';
    else if (quote === '' && (part === '"' || part === "'")) quote = part;
    if (quote === '' && /^\s$/.test(part)) words.push('');
    else words[words.length - 1] += part;
  }
  return words.filter((word) => word !== '');
}

export function expandWord(word: string, scope: Scope): string {
  return new Expansion(word, scope, 'word').until('', 0);
}

/** For the content of a heredoc, whose quotes are text. */
export function expandText(text: string, scope: Scope): string {
  return new Expansion(text, scope, 'text').until('', 0);
}

class Expansion {
  readonly #text: string;
  readonly #scope: Scope;
  readonly #hasQuotes: boolean;
  #at = 0;

  constructor(text: string, scope: Scope, kind: 'word' | 'text') {
    this.#text = text;
    this.#scope = scope;
    this.#hasQuotes = kind === 'word';
  }

  /** `end`: the character that closes this part, or '' for the end of the text. */
  until(end: '' | '"' | '}', depth: number): string {
    let result = '';
    for (let character = this.#take(); character !== end; character = this.#take()) {
      if (character === '')
        this.#fail(
          end === '"'
            ? 'unexpected end of statement while looking for matching double-quote'
            : "syntax error: missing '}'",
        );
      if (depth > MAX_DEPTH || result.length > MAX_CHARACTERS)
        throw new BuildError('this instruction is too large for kubelab');
      if (character === this.#scope.escape) result += this.#escaped(end);
      else if (character === '$') result += this.#variable(depth);
      else if (character === '"' && this.#hasQuotes) result += this.until('"', depth + 1);
      else if (character === "'" && this.#hasQuotes && end !== '"') result += this.#singleQuoted();
      else result += character;
    }
    return result;
  }

  #escaped(end: string): string {
    const { escape } = this.#scope;
    const special = !this.#hasQuotes ? ['$'] : end === '"' ? ['"', '$', escape] : undefined;
    return special?.includes(this.#text.charAt(this.#at)) === false ? escape : this.#take();
  }

  #singleQuoted(): string {
    const end = this.#text.indexOf("'", this.#at);
    if (end < 0) this.#fail('unexpected end of statement while looking for matching single-quote');
    const content = this.#text.slice(this.#at, end);
    this.#at = end + 1;
    return content;
  }

  #variable(depth: number): string {
    const pattern = /(\w+)|\{(\w*)(\}|:?[-+?]|##?|%%?)?/y;
    pattern.lastIndex = this.#at;
    const [whole, plain, name = plain ?? '', operator] = pattern.exec(this.#text) ?? [];
    if (whole === undefined) return '$';
    this.#at += whole.length;
    const value = this.#scope.variables.get(name);
    if (name === '') this.#fail('syntax error: bad substitution');
    if (plain !== undefined || operator === '}') return value ?? '';
    if (operator === undefined)
      this.#fail(
        this.#at === this.#text.length ? "syntax error: missing '}'" : 'kubelab does not simulate this substitution',
      );
    const word = this.until('}', depth + 1);
    const isSet = value !== undefined && (value !== '' || !operator.startsWith(':'));
    if (operator.endsWith('+')) return isSet ? word : '';
    if (operator.endsWith('-')) return isSet ? value : word;
    if (!operator.endsWith('?')) return trimmed(value ?? '', operator, word);
    return isSet ? value : this.#fail(`${name}: ${word || 'is not allowed to be unset'}`);
  }

  #take(): string {
    return this.#text.charAt(this.#at++);
  }

  #fail(problem: string): never {
    throw new BuildError(`failed to process ${JSON.stringify(this.#text)}: ${problem}`);
  }
}

/** `${name#prefix}` and `${name%suffix}`. A doubled operator removes the longest match. */
function trimmed(value: string, operator: string, word: string): string {
  const pattern = compilePattern(word);
  const lengths = Array.from({ length: value.length + 1 }, (_, length) =>
    operator.length === 1 ? length : value.length - length,
  );
  if (operator.startsWith('#'))
    return value.slice(lengths.find((length) => matches(pattern, value.slice(0, length))) ?? 0);
  return value.slice(
    0,
    value.length - (lengths.find((length) => matches(pattern, value.slice(value.length - length))) ?? 0),
  );
}
