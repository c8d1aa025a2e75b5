// xargs: runs a command with words of the standard input as arguments.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes, Child } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { confirm } from '../shared/confirm.ts';
import { errorText } from '../../files/error-text.ts';
import { splitArguments } from '../shared/split-arguments.ts';

const MAX_BYTES = 131_072;

export const xargs = defineTool({
  names: ['xargs'],
  run: textTool({
    options: {
      letters: '0a:rtpE:e::I:i::n:s:P:xL:l::',
      ignored: 'Ll',
      long: { null: '0', 'no-run-if-empty': 'r', 'max-args': 'n', 'max-procs': 'P', replace: 'i', verbose: 't' },
      stopsAtOperand: true,
    },
    usage: '[OPTIONS] [PROG ARGS]',
    *run(io, options) {
      const path = options.value('a');
      const input = io.open(path ?? '-');
      if (!input.ok) throw new ToolFailure(`can't open '${path}': ${errorText(input.error)}`);
      const text = yield* io.readAll(input.value);
      const command = options.operands.length === 0 ? ['echo'] : options.operands;
      const runner = new Runner(io, options);
      for (const argv of commandLines(command, text, options)) if (!(yield* runner.run(argv))) break;
      return yield* runner.finish();
    },
  }),
});

function* commandLines(command: readonly Bytes[], text: Bytes, options: Options): Generator<readonly Bytes[]> {
  const placeholder = options.value('I') ?? (options.has('i') ? options.value('i') || '{}' : undefined);
  if (placeholder !== undefined) {
    const lines = text.split(options.has('0') ? '\0' : '\n').map((line) => line.replace(/^[ \t]+/, ''));
    for (const line of lines) if (line !== '') yield command.map((word) => word.replaceAll(placeholder, () => line));
    return;
  }
  const end = options.value('E') ?? options.value('e');
  let words = options.has('0') ? text.split('\0').slice(0, text.endsWith('\0') ? -1 : undefined) : splitArguments(text);
  if (text === '') words = [];
  if (end !== undefined && end !== '' && words.includes(end)) words = words.slice(0, words.indexOf(end));
  if (words.length === 0) {
    if (!options.has('r')) yield command;
    return;
  }
  const most = parseCount(options.value('n') ?? '32768', 1);
  const maxBytes = Math.min(MAX_BYTES, parseCount(options.value('s') ?? String(MAX_BYTES), 1));
  const fixed = command.reduce((sum, word) => sum + word.length + 1, 0);
  for (let at = 0; at < words.length;) {
    const from = at;
    for (let size = fixed; at < words.length && at - from < most; at++) {
      size += (words[at] ?? '').length + 1;
      if (size > maxBytes && at > from) break;
    }
    yield [...command, ...words.slice(from, at)];
  }
}

/** Runs the command lines, up to `-P` at once. */
class Runner {
  readonly #io: ToolIo;
  readonly #options: Options;
  readonly #limit: number;
  readonly #running: Child[] = [];
  #exitCode = 0;
  #name = '';

  constructor(io: ToolIo, options: Options) {
    this.#io = io;
    this.#options = options;
    this.#limit = parseCount(options.value('P') ?? '1') || 64;
  }

  /** False if xargs must stop. */
  *run(argv: readonly Bytes[]): Task<boolean> {
    const { process } = this.#io;
    if (this.#options.has('p')) {
      if (!(yield* confirm(this.#io, argv.join(' ')))) return true;
    } else if (this.#options.has('t')) yield* process.complain(`${argv.join(' ')}\n`);
    while (this.#running.length >= this.#limit) yield* this.#waitForFirst();
    if (this.#exitCode >= 124) return false;
    this.#name = argv[0] ?? '';
    yield* this.#io.flush();
    // The commands do not take the rest of the input.
    const empty = process.files.open('/dev/null', { read: true });
    const child = process.start(
      argv,
      this.#options.has('a') || !empty.ok ? {} : { descriptors: new Map([[0, empty.value]]) },
    );
    if (child.ok) {
      this.#running.push(child.value);
      return true;
    }
    yield* this.#io.complain(`${argv[0]}: ${errorText(child.error)}`);
    this.#exitCode = child.error === 'ENOENT' ? 127 : 126;
    return false;
  }

  *finish(): Task<number> {
    while (this.#running.length > 0) yield* this.#waitForFirst();
    return this.#exitCode;
  }

  *#waitForFirst(): Task<void> {
    const code = (yield* this.#running.shift()?.wait() ?? none()) ?? 0;
    if (code === 0) return;
    if (code === 255) yield* this.#io.complain(`${this.#name}: exited with status 255; aborting`);
    this.#exitCode = code === 255 ? 124 : code > 128 ? 125 : 123;
  }
}

function* none(): Task<number> {
  return 0;
}
