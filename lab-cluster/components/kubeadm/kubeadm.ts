// The program kubeadm. Its subcommands only write and delete files, start and stop services, and call the API server and etcd.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Task } from '../../base/sim/sim.ts';
import { stringOfBytes } from '../../base/text/utf8.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { errorText } from '../../unix/files/error-text.ts';
import type { Process } from '../../unix/program.ts';
import type { CommandHost } from '../node/commands/command.ts';
import { makeFolders } from '../node/make-folders.ts';
import { programRelease } from '../node/packages/installed-version.ts';
import { type CommandLine, helpOf, readCommandLine } from './command-line.ts';
import { subcommands } from './registry.ts';
import { type ByRelease, type Call, fail, Failure, type Subcommand } from './subcommand.ts';

const ROOT: Subcommand = {
  name: 'kubeadm',
  summary: 'Builds a cluster: "kubeadm init" on the first machine, then "kubeadm join" on each other one.',
  subcommands,
  flags: {
    help: { type: 'bool', short: 'h', help: 'Shows this help.' },
    rootfs: { type: 'string' },
    v: { type: 'int32', short: 'v' },
    vmodule: { type: 'string' },
  },
};

export function* runKubeadm(process: Process, host: CommandHost): Task<number> {
  try {
    const words = process.argv.slice(1).map(toText);
    const root = commandIn(programRelease(host.sim.machine, 'kubeadm'), ROOT);
    yield* runLine(readCommandLine(root, words[0] === 'help' ? [...words.slice(1), '--help'] : words), process, host);
    return 0;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    yield* process.complain(toBytes(`error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`));
    return error.exitCode;
  }
}

function commandIn(release: Release, { flags = {}, subcommands: all = [], ...command }: Subcommand): Subcommand {
  const exists = ({ isIn }: ByRelease): boolean => isIn?.(release) ?? true;
  return {
    ...command,
    flags: Object.fromEntries(Object.entries(flags).filter(([, flag]) => exists(flag))),
    subcommands: all.filter(exists).map((each) => commandIn(release, each)),
  };
}

function* runLine(line: CommandLine, process: Process, host: CommandHost): Task<void> {
  const { command, path, flags, given, operands } = line;
  const call = createCall(line, process, host);
  if (call.isOn('help')) return yield* call.say(...helpOf(line));
  if (operands.length > 0 && command.operands === undefined) fail(`unknown command "${operands[0]}" for "${path}"`);
  if (command.run === undefined) {
    yield* call.say(...helpOf(line));
    return path === ROOT.name ? undefined : fail('subcommand is required');
  }
  for (const name of given.keys())
    if (flags[name]?.help === undefined) yield* call.warn(`kubelab: --${name} is not simulated, and has no effect`);
  yield* command.run(call);
}

function createCall({ flags, given, operands }: CommandLine, process: Process, { sim, client }: CommandHost): Call {
  const { files } = process;
  const flag = (name: string): string => given.get(name)?.at(-1) ?? flags[name]?.default ?? '';
  const textOf = (lines: readonly string[]): string => toBytes(lines.map((line) => `${line}\n`).join(''));
  return {
    process,
    sim,
    ctx: client ?? { span: sim.startedBy.span, background: false },
    release: programRelease(sim.machine, 'kubeadm'),
    operands,
    given: [...given.keys()],
    flag,
    list: (name) => (given.get(name) ?? [flag(name)]).flatMap((value) => value.split(',')).filter((value) => value !== ''),
    isOn: (name) => flag(name) === 'true',
    isGiven: (name) => given.has(name),
    *say(...lines) {
      yield* process.print(textOf(lines));
    },
    warn: (...lines) => process.complain(textOf(lines)),
    logWarning(place, text, level = 'W') {
      const [, month, day, time] = /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(sim.clock.nowUs)) ?? [];
      return process.complain(textOf([`${level}${month}${day} ${time} ${String(process.pid).padStart(7)} ${place}] ${text}`]));
    },
    readFile(path) {
      const read = files.readFile(toBytes(path));
      return read.ok ? stringOfBytes(read.value) : undefined;
    },
    writeFile(path, text, mode = 0o600) {
      if (path.lastIndexOf('/') > 0) makeFolders(files, toBytes(path.slice(0, path.lastIndexOf('/'))));
      const written = files.writeFile(toBytes(path), toBytes(text));
      if (!written.ok) fail(`open ${path}: ${errorText(written.error).toLowerCase()}`);
      files.changeMode(toBytes(path), mode);
    },
  };
}
