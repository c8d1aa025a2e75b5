// jq: runs a filter for each JSON value of its input.
import type { Task } from '../../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../bytes.ts';
import type { Bytes } from '../../../program.ts';
import type { Options } from '../../../text/options.ts';
import { UsageFailure } from '../../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { readArguments } from './arguments.ts';
import { Budget, Environment } from './environment.ts';
import { evaluate } from './evaluate.ts';
import { JqInput } from './input.ts';
import { isTruthy, JqError, type Json } from './json.ts';
import { parseJq } from './parse.ts';
import { type JsonStyle, printJson } from './print-json.ts';
import { JsonSyntaxError } from './read-json.ts';

const PROGRAM_ERROR = 5;

const run = textTool({
  options: {
    letters: 'ncrjaSCMseRf:L:0IhV',
    ignored: 'L',
    long: {
      'ascii-output': 'a',
      'color-output': 'C',
      'compact-output': 'c',
      'exit-status': 'e',
      'from-file': 'f',
      'join-output': 'j',
      'monochrome-output': 'M',
      'null-input': 'n',
      'raw-input': 'R',
      'raw-output': 'r',
      slurp: 's',
      'sort-keys': 'S',
      version: 'V',
    },
    prepare: (words) => readArguments(words).rest,
  },
  usage: '[OPTIONS] FILTER [FILE]...',
  errorCode: 2,
  *run(io, options) {
    if (options.has('V')) {
      io.print('jq-1.6\n');
      return 0;
    }
    const given = readArguments(io.process.argv.slice(1));
    const operands = [...options.operands];
    const path = options.value('f');
    const program = path === undefined ? operands.shift() : yield* io.readAll(io.openOrFail(path));
    // In a pipeline, the filter is optional.
    if (program === undefined && [0, 1].every((fd) => io.process.descriptors.get(fd)?.isTerminal === true))
      throw new UsageFailure('');
    const source = toText(program ?? '.');
    const filter = parseJq(source);
    const { clock } = io.process.system;
    const input = new JqInput(io, given.areArguments ? [] : operands, {
      isRaw: options.has('R'),
      isSlurped: options.has('s'),
    });
    const budget = new Budget();
    const env = new Environment(source, budget, {
      now: clock.calendar.dateUs(clock.nowUs) / 1_000_000,
      input,
    }).withVariable('ENV', new Map([...io.process.environment].map(([name, value]) => [toText(name), toText(value)])));
    const variables = yield* given.variables(io, given.areArguments ? operands : []);
    const bound = variables.reduce((inner, [name, value]) => inner.withVariable(name, value), env);
    const style: JsonStyle = {
      indent: options.has('c') ? undefined : given.indent,
      sortsKeys: options.has('S'),
      asciiOnly: options.has('a'),
    };
    const results = new Results(io, options, style, budget);
    try {
      if (options.has('n')) {
        yield* input.readAll();
        yield* results.print(() => evaluate(filter, { value: null }, bound), '<unknown>');
      } else {
        for (let value = yield* input.next(); value !== undefined; value = yield* input.next()) {
          const of = value;
          yield* results.print(() => evaluate(filter, { value: of }, bound), `<stdin>:${input.lines}`);
        }
      }
    } catch (error) {
      if (!(error instanceof JsonSyntaxError)) throw error;
      yield* io.flush();
      yield* io.process.complain(`${error.message}\n`);
      return error.exitCode ?? 2;
    }
    return results.exitCode(input.hasFailed);
  },
});

export const jq = defineTool({ names: ['jq'], run });

/** Prints the results of a filter, and remembers how it ended. */
class Results {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #style: JsonStyle;
  readonly #budget: Budget;
  #last: Json | undefined;
  #hasFailed = false;

  constructor(io: ToolIo, options: Options, style: JsonStyle, budget: Budget) {
    this.#budget = budget;
    this.#io = io;
    this.#options = options;
    this.#style = style;
  }

  *print(run: () => Iterable<{ readonly value: Json }>, place: string): Task<void> {
    try {
      for (const { value } of run()) {
        this.#last = value;
        this.#budget.renew();
        this.#io.print(this.#format(value));
        yield* this.#io.process.work(1);
        if (this.#io.isFull) yield* this.#io.flush();
      }
    } catch (error) {
      if (!(error instanceof JqError)) throw error;
      this.#hasFailed = true;
      const { value } = error;
      const message = typeof value === 'string' ? `: ${value}` : ` (not a string): ${printJson(value)}`;
      yield* this.#io.complain(toBytes(`error (at ${place})${message}`));
    }
  }

  exitCode(hasInputFailed: boolean): number {
    if (hasInputFailed) return 2;
    if (this.#hasFailed) return PROGRAM_ERROR;
    if (!this.#options.has('e')) return 0;
    return this.#last === undefined ? 4 : Number(!isTruthy(this.#last));
  }

  #format(value: Json): Bytes {
    const isJoined = this.#options.has('j');
    const isPlain = typeof value === 'string' && (isJoined || this.#options.has('r'));
    return toBytes(isPlain ? value : printJson(value, this.#style)) + (isJoined ? '' : '\n');
  }
}
