// The expressions of find: tests, actions, and how they are connected.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import { unsimulatedOption } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import type { ToolIo } from '../../text/tool-io.ts';
import { createAction, WITH_ACTION } from './find-actions.ts';
import { createTest } from './find-tests.ts';
import type { FindRun, Step } from './find-types.ts';

const OF_GNU_FIND =
  /^-(?:[acm](?:min|time)|[ac]?newer(?:[aBcm][aBcmt])?|i?(?:lname|path|regex|wholename)|daystart|executable|false|f?ls|fprint[0f]?|fstype|[gu]id|inum|links|no(?:group|leaf|user)|ok(?:dir)?|readable|regextype|samefile|true|used|writable|xtype)$/;

export interface FindOptions {
  readonly minDepth: number;
  readonly maxDepth: number;
  readonly isDepthFirst: boolean;
  readonly staysOnDevice: boolean;
  readonly followsLinks: boolean;
}

export interface Expression {
  readonly options: FindOptions;
  readonly test: Step;
  /** Runs what `-exec … +` has collected. */
  finish(run: FindRun): Task<void>;
}

export function parseExpression(io: ToolIo, words: readonly Bytes[]): Expression {
  return new ExpressionParser(io, words).parse();
}

class ExpressionParser {
  readonly #io: ToolIo;
  readonly #words: readonly Bytes[];
  readonly #finishers: ((run: FindRun) => Task<void>)[] = [];
  #at = 0;
  #minDepth = 0;
  #maxDepth = Number.POSITIVE_INFINITY;
  #isDepthFirst = false;
  #staysOnDevice = false;
  #followsLinks = false;

  constructor(io: ToolIo, words: readonly Bytes[]) {
    this.#io = io;
    this.#words = words;
  }

  parse(): Expression {
    const parsed = this.#words.length === 0 ? always : this.#parseOr();
    if (this.#at < this.#words.length) throw new UsageFailure(`unrecognized: ${this.#words[this.#at]}`);
    const hasAction = this.#words.some((word) => WITH_ACTION.has(word));
    const print = createAction(this.#io, '-print', () => '');
    const finishers = this.#finishers;
    return {
      options: {
        minDepth: this.#minDepth,
        maxDepth: this.#maxDepth,
        isDepthFirst: this.#isDepthFirst,
        staysOnDevice: this.#staysOnDevice,
        followsLinks: this.#followsLinks,
      },
      test: hasAction || print === undefined ? parsed : both(parsed, print.step),
      *finish(run) {
        for (const finish of finishers) yield* finish(run);
      },
    };
  }

  #parseOr(): Step {
    let left = this.#parseAnd();
    while (this.#take('-o') || this.#take('-or')) {
      // busybox accepts a missing right side.
      const [first, second] = [left, this.#at < this.#words.length ? this.#parseAnd() : never];
      left = function* (found, run) {
        return (yield* first(found, run)) || (yield* second(found, run));
      };
    }
    return left;
  }

  #parseAnd(): Step {
    let left = this.#parseNot();
    for (;;) {
      if (!this.#take('-a')) this.#take('-and');
      const next = this.#words[this.#at];
      if (next === undefined || next === '-o' || next === '-or' || next === ')') return left;
      left = both(left, this.#parseNot());
    }
  }

  #parseNot(): Step {
    if (this.#take('!') || this.#take('-not')) {
      const inner = this.#parseNot();
      return function* (found, run) {
        return !(yield* inner(found, run));
      };
    }
    if (!this.#take('(')) return this.#parsePrimary();
    const inner = this.#at < this.#words.length ? this.#parseOr() : never;
    if (!this.#take(')')) throw new ToolFailure("unpaired '('");
    return inner;
  }

  #parsePrimary(): Step {
    const name = this.#words[this.#at++] ?? '';
    const next = (): Bytes => {
      const value = this.#words[this.#at++];
      if (value === undefined) throw new ToolFailure(`${name} requires an argument`);
      return value;
    };
    if (this.#readOption(name, next)) return always;
    const action = createAction(this.#io, name, next);
    if (action !== undefined) {
      if (action.finish !== undefined) this.#finishers.push(action.finish);
      if (name === '-delete') this.#isDepthFirst = true;
      return action.step;
    }
    const test = createTest(this.#io, name, next);
    if (test === undefined && this.#io.isGnu && OF_GNU_FIND.test(name)) throw unsimulatedOption(name);
    if (test === undefined) throw new UsageFailure(`unrecognized: ${name}`);
    return function* (found) {
      return test(found);
    };
  }

  #readOption(name: Bytes, next: () => Bytes): boolean {
    if (name === '-maxdepth') this.#maxDepth = parseCount(next());
    else if (name === '-mindepth') this.#minDepth = parseCount(next());
    else if (name === '-depth') this.#isDepthFirst = true;
    else if (name === '-xdev' || name === '-mount') this.#staysOnDevice = true;
    else if (name === '-follow') this.#followsLinks = true;
    else return false;
    return true;
  }

  #take(word: Bytes): boolean {
    if (this.#words[this.#at] !== word) return false;
    this.#at++;
    return true;
  }
}

const always: Step = function* () {
  return true;
};

const never: Step = function* () {
  return false;
};

function both(first: Step, second: Step): Step {
  return function* (found, run) {
    return (yield* first(found, run)) && (yield* second(found, run));
  };
}
