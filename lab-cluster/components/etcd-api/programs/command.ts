// What a command of etcdctl is, and what it can use.
import type { Task } from '../../../base/sim/sim.ts';
import { CommandError } from '../../../base/text/commands/command-error.ts';
import type { Process } from '../../../unix/program.ts';
import { type Int64, int64Of } from '../messages.ts';
import { badArguments, type CommandLine, type CommandSyntax } from './command-line.ts';
import type { Connection, EtcdHost } from './connection.ts';
import type { Output } from './formats.ts';

export interface Invocation {
  readonly process: Process;
  readonly line: CommandLine;
  readonly etcd: Connection;
  readonly host: EtcdHost;
  /** Prints in the format that the user chose. */
  readonly show: (output: Output) => Task<unknown>;
}

/** It fails by throwing a Failure. */
export interface Command extends CommandSyntax {
  readonly run: (invocation: Invocation) => Task<void>;
}

/** The only operand. */
export function operandOf(line: CommandLine, problem: string): string {
  const [operand, ...more] = line.all;
  if (operand === undefined || more.length > 0) throw badArguments(problem);
  return operand;
}

/** Lease ids are signed, so their highest bit is 0. */
export function hexIdOf(text: string, what: 'lease' | 'member'): Int64 {
  const isHex = /^[\da-f]+$/i.test(text);
  if (isHex && BigInt(`0x${text}`) >> (what === 'lease' ? 63n : 64n) === 0n) return int64Of(BigInt(`0x${text}`));
  const problem = `strconv.Parse${what === 'lease' ? 'Int' : 'Uint'}: parsing ${JSON.stringify(text)}: ${isHex ? 'value out of range' : 'invalid syntax'}`;
  throw badArguments(`bad ${what} ID arg (${problem}), expecting ID in Hex`);
}

/** Prints the error that ends the task. */
export function* exitCodeOf(process: Process, task: Task<unknown>): Task<number> {
  try {
    yield* task;
    return 0;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    if (error.message !== '') yield* process.complain(`Error: ${error.message}\n`);
    return error.exitCode;
  }
}
