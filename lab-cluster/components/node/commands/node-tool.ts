// Defines a command of a node that reads its options as getopt_long does, and works with text instead of bytes.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { scanFlags } from '../../../base/text/flags.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Process } from '../../../unix/program.ts';
import { noteIgnored, optionLimit, recordLimit } from '../../../unix/unsimulated.ts';
import type { CommandHost, NodeCommand } from './command.ts';

export class Call {
  readonly host: CommandHost;
  readonly process: Process;
  readonly operands: string[] = [];
  /** The values of each option, by its last name. */
  readonly options = new Map<string, string[]>();

  constructor(host: CommandHost, process: Process) {
    this.host = host;
    this.process = process;
  }

  get sim(): Sim {
    return this.host.sim;
  }

  get machine(): Machine {
    return this.host.sim.machine;
  }

  get ctx(): Context {
    return this.host.client ?? { span: 0, background: false };
  }

  has(name: string): boolean {
    return this.options.has(name);
  }

  value(name: string): string | undefined {
    return this.options.get(name)?.at(-1);
  }

  values(name: string): readonly string[] {
    return this.options.get(name) ?? [];
  }

  /** Prints lines, and returns the exit code 0. */
  *print(lines: string | readonly string[]): Task<number> {
    if (lines.length > 0 || lines === '')
      yield* this.process.print(toBytes(`${typeof lines === 'string' ? lines : lines.join('\n')}\n`));
    return 0;
  }

  /** Prints a line on standard error, and returns the exit code. */
  *fail(line: string, code = 1): Task<number> {
    yield* this.process.complain(toBytes(`${line}\n`));
    return code;
  }
}

export interface NodeTool {
  /** Separated by spaces. Each has its names, and `=` if it takes a value: `u,unit= f,follow no-pager`. */
  readonly options: string;
  /** Simplified: these options, by their last names, change only what the real program does. The user gets a note. */
  readonly ignored?: readonly string[];
  /** Rewrites the arguments first. */
  readonly prepare?: (words: readonly string[]) => readonly string[];
  /** With `pflag`, as in programs written in Go, `-o=json` has the value `json`. */
  readonly style?: 'getopt' | 'pflag';
  readonly stopsAtOperand?: boolean;
  /** Returns the message for an option that only the real program has. */
  readonly missing?: (written: string) => string | undefined;
  run(call: Call): Task<number>;
}

export function nodeTool(tool: NodeTool): NodeCommand {
  return (host) =>
    function* (process) {
      const call = new Call(host, process);
      const [path = '', ...words] = process.argv.map(toText);
      const problem = readOptions(call, tool, tool.prepare?.(words) ?? words);
      if (problem !== undefined) return yield* call.fail(`${path.replace(/^.*\//, '')}: ${problem}`);
      const ignored = (tool.ignored ?? []).filter((name) => call.has(name)).map((name) => `--${name}`);
      yield* noteIgnored(process, ignored);
      return yield* tool.run(call);
    };
}

/** Adds the words to the options and operands of the call. Returns what is wrong with them. */
export function readOptions(
  call: Call,
  { options, missing, style = 'getopt', stopsAtOperand = false }: Omit<NodeTool, 'run'>,
  words: readonly string[],
): string | undefined {
  const namesOf = (option: string): readonly string[] => option.replace('=', '').split(',');
  const find = (written: string): string | undefined =>
    options
      .split(/\s+/)
      .find((option) => namesOf(option).some((name) => written === (name.length === 1 ? `-${name}` : `--${name}`)));
  const valueKind = (option: string): 'required' | 'none' => (option.endsWith('=') ? 'required' : 'none');
  for (const token of scanFlags(words, { style, find, valueKind, stopsAtOperand })) {
    if (token.type === 'operand') call.operands.push(token.word);
    else if (token.type === 'flag') {
      const name = namesOf(token.flag).at(-1) ?? '';
      call.options.set(name, [...call.values(name), token.value ?? '']);
    } else if (token.type === 'unknown')
      return missing?.(token.written) ?? unknownOptionText(call.process, token.written);
    else if (token.type !== 'dashes') return `option '${token.written}' requires an argument`;
  }
  return undefined;
}

function unknownOptionText(process: Process, written: string): string {
  const isReal = loadPrograms().isRealOption(process.argv[0] ?? '', written, 'gnu');
  if (isReal === true) return recordLimit(process, optionLimit(written));
  return `unrecognized option '${written}'`;
}

/** Pads all columns but the last to their widest cell. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((widest, row) => Math.max(widest, (row[column] ?? '').length), 0),
  );
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join(' ')
      .trimEnd(),
  );
}
