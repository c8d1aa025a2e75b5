// `test` and `[`: evaluates conditions as busybox does, also those that POSIX leaves open. ash's `[[` adds patterns.
import type { Bytes, Process } from '../../program.ts';
import { compilePattern, matches } from '../expand/pattern.ts';
import { compareFiles, compareNumbers, isFileTest, testUnary } from '../run/operators.ts';
import { searchExpression } from '../run/regular-expression.ts';

const BINARY = new Set(['=', '==', '!=', '<', '>', '-eq', '-ne', '-lt', '-le', '-gt', '-ge', '-nt', '-ot', '-ef']);
const UNARY = new Set('-r -w -x -e -f -d -c -b -p -u -g -k -s -t -z -n -h -O -G -L -S'.split(' '));

class TestSyntaxError extends Error {}

export interface TestResult {
  readonly status: 0 | 1 | 2;
  /** The text of an error. */
  readonly error?: Bytes;
  /** The first file that has failed its test. */
  readonly failedPath?: Bytes | undefined;
}

/** `isDash`: `==` is no operator, and errors name the word before. */
export function test(process: Process, argv: readonly Bytes[], isDash = false): TestResult {
  const [name = ''] = argv;
  const end = name === '[' ? ']' : name === '[[' ? ']]' : undefined;
  if (end !== undefined && (argv.length < 2 || argv.at(-1) !== end)) return { status: 2, error: `missing ${end}` };
  try {
    const evaluation = new Evaluation(process, end === undefined ? argv.slice(1) : argv.slice(1, -1), {
      hasPatterns: name === '[[',
      isDash,
    });
    return { status: evaluation.result() ? 0 : 1, failedPath: evaluation.failedPath };
  } catch (error) {
    if (error instanceof TestSyntaxError) return { status: 2, error: error.message };
    throw error;
  }
}

/** Models coreutils/test.c of busybox. */
class Evaluation {
  failedPath: Bytes | undefined;
  readonly #process: Process;
  readonly #words: readonly Bytes[];
  readonly #hasPatterns: boolean;
  readonly #isDash: boolean;
  #at = 0;

  constructor(
    process: Process,
    words: readonly Bytes[],
    { hasPatterns, isDash }: { readonly hasPatterns: boolean; readonly isDash: boolean },
  ) {
    this.#process = process;
    this.#words = words;
    this.#hasPatterns = hasPatterns;
    this.#isDash = isDash;
  }

  result(): boolean {
    const words = this.#words;
    if (words.length === 0) return false;
    // With few words, their number decides the meaning: `test = = =` compares.
    if (words.length === 3 && this.#isBinary(words[1])) return this.#binary();
    const isNegated = words[0] === '!' && words.length > 1;
    const rest = isNegated ? words.slice(1) : words;
    if (rest.length === 1) return (rest[0] !== '') !== isNegated;
    if (rest.length === 3 && this.#isBinary(rest[1])) {
      this.#at = isNegated ? 1 : 0;
      return this.#binary() !== isNegated;
    }
    const isTrue = this.#or();
    if (this.#at < words.length)
      throw new TestSyntaxError(
        this.#isDash ? `${words[this.#at - 1]}: unexpected operator` : `${words[this.#at]}: unknown operand`,
      );
    return isTrue;
  }

  #or(): boolean {
    const left = this.#and();
    if (this.#words[this.#at] !== '-o') return left;
    this.#at++;
    return this.#or() || left;
  }

  #and(): boolean {
    const left = this.#not();
    if (this.#words[this.#at] !== '-a') return left;
    this.#at++;
    return this.#and() && left;
  }

  #not(): boolean {
    if (this.#words[this.#at] !== '!') return this.#primary();
    this.#at++;
    return this.#at >= this.#words.length || !this.#not();
  }

  #primary(): boolean {
    const [word, next, third] = this.#words.slice(this.#at, this.#at + 3);
    if (word === undefined) throw new TestSyntaxError('argument expected');
    if (word === '(') {
      this.#at++;
      const isTrue = this.#or();
      if (this.#words[this.#at] !== ')') throw new TestSyntaxError('closing paren expected');
      this.#at++;
      return isTrue;
    }
    if (third !== undefined && this.#isBinary(next)) return this.#binary();
    if (UNARY.has(word)) {
      if (next === undefined) throw new TestSyntaxError(`${word}: argument expected`);
      this.#at += 2;
      const isTrue = testUnary(this.#process, word, next) ?? false;
      if (!isTrue && isFileTest(word)) this.failedPath ??= next;
      return isTrue;
    }
    if (this.#isBinary(next)) return this.#binary();
    this.#at++;
    return word !== '';
  }

  #isBinary(word: Bytes | undefined): boolean {
    if (this.#isDash && word === '==') return false;
    return word !== undefined && (BINARY.has(word) || (this.#hasPatterns && word === '=~'));
  }

  #binary(): boolean {
    const [left = '', operator = '', right] = this.#words.slice(this.#at, this.#at + 3);
    if (right === undefined) throw new TestSyntaxError(`${operator}: argument expected`);
    this.#at += 3;
    if (operator === '=~') return searchExpression(left, right) !== undefined;
    if (operator === '<') return left < right;
    if (operator === '>') return left > right;
    if (operator.includes('=')) {
      const isEqual = this.#hasPatterns ? matches(compilePattern(right), left) : left === right;
      return isEqual === (operator !== '!=');
    }
    return (
      compareFiles(this.#process, operator, left, right) ??
      compareNumbers(operator, toNumber(left), toNumber(right)) ??
      false
    );
  }
}

function toNumber(text: Bytes): bigint {
  const digits = /^\s*([+-]?\d+)\s*$/.exec(text)?.[1];
  if (digits === undefined) throw new TestSyntaxError(text === '' ? 'bad number' : `${text}: bad number`);
  return BigInt(digits);
}
