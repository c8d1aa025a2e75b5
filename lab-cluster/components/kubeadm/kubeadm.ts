// The program kubeadm. Its subcommands only write and delete files, start and stop services, and call the API server
// and etcd.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Task } from '../../base/sim/sim.ts';
import { CommandError } from '../../base/text/commands/command-error.ts';
import { completionText } from '../../base/text/commands/completion.ts';
import { commandHelp } from '../../base/text/commands/help.ts';
import { unknownCommandText } from '../../base/text/commands/suggestions.ts';
import {
  type CommandNode,
  type CommandTree,
  findCommand,
  type FoundCommand,
  rejectGaps,
  withHelpFlag,
} from '../../base/text/commands/tree.ts';
import { type CommandLine, parseFlags } from '../../base/text/commands/typed-flags.ts';
import { goDuration } from '../../base/text/duration.ts';
import { stringOfBytes } from '../../base/text/utf8.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { errorText } from '../../unix/files/error-text.ts';
import type { Process } from '../../unix/program.ts';
import type { CommandHost } from '../node/commands/command.ts';
import { makeFolders } from '../node/make-folders.ts';
import { programRelease } from '../node/packages/installed-version.ts';
import { kubeadmGaps } from './gaps.ts';
import { subcommands } from './registry.ts';
import { type ByRelease, type Call, fail, type Subcommand } from './subcommand.ts';

/** A subcommand as one release has it. */
interface Command extends CommandNode<Command>, Pick<Subcommand, 'operands' | 'run'> {}

const NO_EFFECT = 'Not simulated.';

const ROOT: Subcommand = {
  name: 'kubeadm',
  summary: 'Builds a cluster: "kubeadm init" on the first machine, then "kubeadm join" on each other one',
  subcommands,
  flags: {
    help: { type: 'boolean', short: 'h', help: 'Shows this help.' },
    rootfs: { type: 'string' },
    v: { type: 'int', short: 'v' },
    vmodule: { type: 'string' },
  },
};

export function* runKubeadm(process: Process, host: CommandHost): Task<number> {
  try {
    const words = process.argv.slice(1).map(toText);
    const root = commandIn(programRelease(host.sim.machine, 'kubeadm'), ROOT);
    const tree = { root, gaps: kubeadmGaps, acceptsUnderscores: true };
    if (words[0] === '__complete') yield* process.print(toBytes(yield* completionText(tree, words.slice(1))));
    else yield* runLine(tree, withHelpFlag(words), process, host);
    return 0;
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    yield* process.complain(
      toBytes(`error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher\n`),
    );
    return error.exitCode;
  }
}

function commandIn(release: Release, { flags = {}, subcommands: all, ...command }: Subcommand): Command {
  const exists = ({ isIn }: ByRelease): boolean => isIn?.(release) ?? true;
  const own = Object.fromEntries(
    Object.entries(flags)
      .filter(([, flag]) => exists(flag))
      .map(([name, flag]) => [name, { help: NO_EFFECT, ...flag }]),
  );
  return {
    ...command,
    ...(command.run && { usage: `${command.operands ?? ''} [flags]`.trim() }),
    flags: own,
    sharedFlags: own,
    ...(all && { subcommands: all.filter(exists).map((each) => commandIn(release, each)) }),
  };
}

function* runLine(
  tree: CommandTree<Command>,
  words: readonly string[],
  process: Process,
  host: CommandHost,
): Task<void> {
  const found = findCommand(tree, words);
  const { command, flags } = found;
  rejectGaps(tree, found);
  const line = parseFlags(flags, found.words, tree);
  const call = createCall(found, line, process, host);
  if (call.isOn('help')) return yield* call.say(commandHelp(found).trimEnd());
  if (line.args.length > 0 && command.operands === undefined)
    fail(unknownCommandText({ ...found, argument: line.args[0] }));
  if (command.run === undefined) {
    yield* call.say(commandHelp(found).trimEnd());
    return command === tree.root ? undefined : fail('subcommand is required');
  }
  for (const name of line.given)
    if (flags[name]?.help === NO_EFFECT) yield* call.warn(`kubelab: --${name} is not simulated, and has no effect`);
  yield* command.run(call);
}

function createCall(
  found: FoundCommand,
  { flags, given, args: operands }: CommandLine,
  process: Process,
  { sim, client }: CommandHost,
): Call {
  const { files } = process;
  const flag = (name: string): string =>
    found.flags[name]?.type === 'duration' ? goDuration(Number(flags[name])) : String(flags[name] ?? '');
  const textOf = (lines: readonly string[]): string => toBytes(lines.map((line) => `${line}\n`).join(''));
  return {
    process,
    sim,
    ctx: client ?? { span: sim.startedBy.span, background: false },
    release: programRelease(sim.machine, 'kubeadm'),
    operands,
    given: [...given],
    flag,
    list: (name) =>
      flag(name)
        .split(',')
        .filter((value) => value !== ''),
    isOn: (name) => flag(name) === 'true',
    isGiven: (name) => given.has(name),
    *say(...lines) {
      yield* process.print(textOf(lines));
    },
    warn: (...lines) => process.complain(textOf(lines)),
    logWarning(place, text, level = 'W') {
      const [, month, day, time] =
        /^\d+-(\d+)-(\d+)T([\d:.]+)/.exec(sim.clock.calendar.microTimestamp(sim.clock.nowUs)) ?? [];
      return process.complain(
        textOf([`${level}${month}${day} ${time} ${String(process.pid).padStart(7)} ${place}] ${text}`]),
      );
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
