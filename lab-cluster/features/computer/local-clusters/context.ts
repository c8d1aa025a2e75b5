// What the commands of minikube and kind work with, and how they print, fail, wait and reach a node.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { CommandError } from '../../../base/text/commands/command-error.ts';
import { listed } from '../../../base/text/phrases.ts';
import { type Login, runOnNode } from '../../../clients/ssh/ssh.ts';
import type { LocalCluster } from '../../../cluster/presets/local-cluster.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { commandDefiner, type ProgramCommand } from '../../../unix/command-program.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Bytes, Process, StartOptions } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import { type ComputerLink, machinesOf } from '../computer-link.ts';
import type { ComputerNetwork } from '../computer-network.ts';
import type { LiveTerminal } from '../live-terminal.ts';

export interface Caller {
  readonly process: Process;
  readonly link: ComputerLink;
}

export interface ProgramHost extends Caller {
  /** Undefined in a script of `kubelab shell`, or if all streams are redirected. */
  readonly terminal: LiveTerminal | undefined;
  readonly network: ComputerNetwork;
}

/** `name` is that of the cluster which the command means. */
export type Context = ProgramHost & Pick<LocalCluster, 'tool' | 'name'>;

export const defineCommand = commandDefiner<Context>();

const WAIT_SECONDS = 240;

/** A command that only has subcommands. A misspelt one fails, so that no script goes on without its effect. */
export function defineGroup(group: ProgramCommand<Context>): ProgramCommand<Context> {
  const names = (group.subcommands ?? []).map(({ name }) => name).join(', ');
  return { ...group, run: ({ tool }) => fail(`"${tool} ${group.name}" needs one of these commands: ${names}`) };
}

export function* say({ process }: Caller, ...lines: readonly string[]): Task<void> {
  yield* process.print(toBytes(lines.map((line) => `${line}\n`).join('')));
}

/** Says on standard error what differs from the real program. */
export function* note({ process }: Caller, sentence: string): Task<void> {
  yield* process.complain(toBytes(`kubelab: ${sentence}\n`));
}

export function* noteIgnored(ctx: Caller, names: readonly string[]): Task<void> {
  if (names.length === 0) return;
  yield* note(
    ctx,
    `${listed(names, 30)} ${names.length === 1 ? 'is not simulated, and has' : 'are not simulated, and have'} no effect.`,
  );
}

export function fail(message: string, exitCode = 1): never {
  throw new CommandError(message, exitCode);
}

/** The running cluster, if it is the one that the command means. */
export function meantCluster({ link, tool, name }: Context): LocalCluster | undefined {
  const local = machinesOf(link)?.local;
  return local?.tool === tool && local.name === name ? local : undefined;
}

/** Without a name, the first node. */
export function nodeNamed({ link, name: cluster }: Context, name = ''): Machine {
  const { nodes } = link.cluster.parts.machines;
  const found = name === '' ? nodes[0] : nodes.find((node) => node.name === name || node.name === `${cluster}-${name}`);
  return found ?? fail(`no node is named "${name}". The cluster has ${listed(nodes.map((node) => node.name))}`);
}

export function onNode(
  { process, link }: Caller,
  { name: host }: Machine,
  command: string,
  streams: Partial<Login> = {},
): Task<number> {
  return runOnNode(process, (login, receiver) => link.login(login, receiver), {
    host,
    command,
    stdin: false,
    tty: false,
    ...streams,
  });
}

export function* runProgram({ process }: Caller, words: readonly string[], options?: StartOptions): Task<number> {
  const child = process.start(words.map(toBytes), options);
  return child.ok ? yield* child.value.wait() : fail(`${words[0]}: ${errorText(child.error)}`);
}

/** `-` is the standard input. */
export function* readInput({ process }: Caller, path: string): Task<Bytes> {
  const input = process.descriptors.get(0);
  if (path === '-' || path === '/dev/stdin') return input === undefined ? '' : yield* readAll(process, input);
  const opened = process.files.open(toBytes(path), { read: true });
  return opened.ok
    ? yield* readAll(process, opened.value)
    : fail(`open ${path}: ${errorText(opened.error).toLowerCase()}`);
}

export function* waitUntil({ process }: Caller, what: string, holds: () => boolean): Task<void> {
  for (let seconds = 0; !holds(); seconds++) {
    if (seconds === WAIT_SECONDS)
      fail(`${what} did not become ready in ${WAIT_SECONDS} seconds. "kubelab why KIND/NAME" finds the cause`);
    yield* process.sleep(1000);
  }
}
