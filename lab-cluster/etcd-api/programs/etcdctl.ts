// The program etcdctl of etcd 3.6, for the simulated shells.
import type { Task } from '../../sim/sim.ts';
import type { Process } from '../../unix/program.ts';
import { ETCD_VERSION } from '../answers.ts';
import type { Command } from './command.ts';
import { CommandLine, Failure, findCommand, variableOf } from './command-line.ts';
import { Connection, type EtcdHost } from './connection.ts';
import { formatOf, outputText } from './formats.ts';
import { keyCommands } from './key-commands.ts';
import { leaseCommands } from './lease-commands.ts';
import { maintenanceCommands } from './maintenance-commands.ts';
import { memberCommands } from './member-commands.ts';
import { watchCommand } from './watch-command.ts';

const FLAGS = [
  ...['endpoints=', 'cacert=', 'cert=', 'key=', 'insecure-skip-tls-verify', 'write-out,w=', 'hex', 'command-timeout='],
  // These have no effect.
  ...['dial-timeout=', 'keepalive-time=', 'keepalive-timeout=', 'insecure-transport', 'debug', 'user=', 'password='],
];

const version: Command = {
  name: 'version',
  summary: 'Prints the version of etcdctl',
  *run({ process }) {
    yield* process.print(`etcdctl version: ${ETCD_VERSION}\nAPI version: 3.6\n`);
  },
};

const commands = [...keyCommands, watchCommand, ...leaseCommands, ...memberCommands, ...maintenanceCommands, version];

export function runEtcdctl(process: Process, host: EtcdHost): Task<number> {
  return exitCodeOf(process, run(process, host));
}

function* run(process: Process, host: EtcdHost): Task<unknown> {
  const found = findCommand({ name: 'etcdctl', flags: FLAGS, commands }, process.argv.slice(1));
  if ('help' in found) return yield* process.print(found.help);
  const names = FLAGS.map((flag) => flag.split(/[,=]/)[0] ?? '');
  const variables = names.map((name) => [name, process.environment.get(variableOf(name)) ?? ''] as const);
  const line = new CommandLine(
    found.words,
    [...FLAGS, ...(found.command.flags ?? [])],
    new Map(variables.filter(([, value]) => value !== '')),
  );
  // A wrong format must fail before a write.
  formatOf(line);
  const etcd = new Connection(process, host, line);
  return yield* found.command.run({ process, line, etcd, show: (output) => process.print(outputText(line, output)) });
}

/** Prints the error of a Failure. */
export function* exitCodeOf(process: Process, task: Task<unknown>): Task<number> {
  try {
    yield* task;
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    if (error.message !== '') yield* process.complain(`Error: ${error.message}\n`);
    return error.exitCode;
  }
}
