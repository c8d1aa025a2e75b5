// The program etcdctl of etcd 3.6, for the simulated shells.
import type { Task } from '../../../base/sim/sim.ts';
import { completionScript } from '../../../base/text/commands/completion.ts';
import type { Process } from '../../../unix/program.ts';
import { type Command, exitCodeOf, operandOf } from './command.ts';
import { CommandLine, variableOf } from './command-line.ts';
import { chooseCommand } from './command-tree.ts';
import { Connection, type EtcdHost } from './connection.ts';
import { snapshotCommands, versionText } from './etcdutl.ts';
import { formatOf, outputText } from './formats.ts';
import { etcdctlGaps } from './gaps.ts';
import { keyCommands } from './key-commands.ts';
import { leaseCommands } from './lease-commands.ts';
import { maintenanceCommands } from './maintenance-commands.ts';
import { memberCommands } from './member-commands.ts';
import { watchCommand } from './watch-command.ts';
import { noteIgnored } from '../../../unix/unsimulated.ts';

const FLAGS = [
  ...['endpoints=', 'cacert=', 'cert=', 'key=', 'insecure-skip-tls-verify', 'write-out,w=', 'hex', 'command-timeout='],
  // These have no effect.
  ...['dial-timeout=', 'keepalive-time=', 'keepalive-timeout=', 'insecure-transport', 'debug', 'user=', 'password='],
];

const version: Command = {
  name: 'version',
  summary: 'Prints the version of etcdctl',
  *run({ process, host }) {
    yield* process.print(versionText('etcdctl', host.version));
  },
};

const completion: Command = {
  name: 'completion',
  operands: '<shell>',
  summary: 'Prints the script that lets Tab complete etcdctl',
  *run({ process, line }) {
    yield* process.print(completionScript('etcdctl', operandOf(line, 'completion needs the name of a shell')));
  },
};

/** Simplified: etcd 3.6 has these only in etcdutl. Most tutorials still use them, so they work as in 3.5. */
const movedCommands = snapshotCommands.map(
  (moved): Command => ({
    ...moved,
    summary: `Deprecated: use etcdutl ${moved.name}`,
    *run({ process, line }) {
      yield* process.complain(
        `Deprecated: Use \`etcdutl ${moved.name}\` instead. The real etcdctl 3.6 does not have this command.\n\n`,
      );
      yield* moved.run(process, line);
    },
  }),
);

const commands = [
  ...keyCommands,
  watchCommand,
  ...leaseCommands,
  ...memberCommands,
  ...maintenanceCommands,
  ...movedCommands,
  version,
  completion,
];

export function runEtcdctl(process: Process, host: EtcdHost): Task<number> {
  return exitCodeOf(process, run(process, host));
}

function* run(process: Process, host: EtcdHost): Task<unknown> {
  const found = yield* chooseCommand(
    { name: 'etcdctl', flags: FLAGS, commands, gaps: etcdctlGaps },
    process.argv.slice(1),
  );
  if ('text' in found) return yield* process.print(found.text);
  const names = FLAGS.map((flag) => flag.split(/[,=]/)[0] ?? '');
  const variables = names.map((name) => [name, process.environment.get(variableOf(name)) ?? ''] as const);
  const line = new CommandLine(
    found.words,
    [...FLAGS, ...(found.command.flags ?? [])],
    new Map(variables.filter(([, value]) => value !== '')),
  );
  // A wrong format must fail before a write.
  formatOf(line);
  yield* noteIgnored(process, line.has('debug') ? ['--debug'] : []);
  const etcd = new Connection(process, host, line);
  return yield* found.command.run({
    process,
    line,
    etcd,
    host,
    show: (output) => process.print(outputText(line, output)),
  });
}
