// Carries out RUN: its command runs in the simulated shell, on the files of the stage. If it fails for a reason that a
// real build may not have, the rest of the step is assumed instead.
import { changesVerdict } from '../../../unix/unsimulated.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { splitVariable } from '../../../components/node/images/built/built-image.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { emptyInput } from '../../../components/node/runtime/client-streams.ts';
import {
  CLIENT_PROGRAM,
  commonPrograms,
  ETCD_TOOLS,
  KUBECTL,
  OWN_PROGRAM,
  putFile,
  UNKNOWN_PROGRAM,
} from '../../../components/node/runtime/image-files.ts';
import { isolatedNetwork } from '../../../components/node/runtime/isolated-network.ts';
import { isMisspelt } from '../../../components/node/runtime/named-commands.ts';
import { runcError } from '../../../components/node/runtime/products/low-level.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { Bytes, Program } from '../../../unix/program.ts';
import { ContainerSystem } from '../../../unix/system/container-system.ts';
import type { GapNotes } from '../../../unix/system/gap-notes.ts';
import type { MountRequest } from '../../../unix/system/mount-table.ts';
import { onInterrupt, Relay } from '../containers/relay.ts';
import type { Call } from '../command.ts';
import { type Assume, assumeCommand, pathsIn, SYSTEM_PLACES } from './assumed-commands.ts';
import { copyForMount, notFound, type Source } from './copy-step.ts';
import { BuildError, type Instruction } from './dockerfile.ts';
import { ExpectedCommands, mayHaveCommand } from './expected-commands.ts';
import { managePackages, PACKAGE_MANAGERS } from './packages.ts';
import { accountOf, filesOfStage, folderOfStage, mayExist, type Stage, type StepResult } from './stage.ts';
import { expandWord, type Scope } from './words.ts';
import { isNoteOnIgnored } from '../../../base/text/commands/ignored-note.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';

export interface RunOrder {
  readonly call: Call;
  readonly at: Instruction;
  readonly stage: Stage;
  readonly scope: Scope;
  readonly mounts: readonly MountRequest[];
  readonly print: (bytes: Bytes) => Task<void>;
}

const STAND_INS = [
  'absent',
  'curl',
  'wget',
  'pip',
  'pip3',
  'npm',
  'npx',
  'yarn',
  CLIENT_PROGRAM,
  KUBECTL,
  OWN_PROGRAM,
  UNKNOWN_PROGRAM,
  ...ETCD_TOOLS,
];
const INTERPRETERS = ['python', 'python3', 'node', 'nodejs'];
const MOUNT_KEYS =
  /^(?:type|from|source|src|target|dst|destination|readonly|ro|readwrite|rw|required|size|id|sharing|mode|uid|gid|env)$/;
const HEREDOC_FOLDER = '/dev/pipes';
const KEPT_ERROR_BYTES = 2_000;
const INTERRUPTED = 130;

/** Changes `volume`, and returns what it could only assume. */
export function* runStep(order: RunOrder, volume: Volume): Task<StepResult['unknowns']> {
  const { at, scope } = order;
  const [steps, places] = [new Set<string>(), new Set<string>()];
  let hasMissingData = false;
  const current = (): Stage => {
    const { recipe } = order.stage;
    return {
      ...order.stage,
      volume,
      recipe: { ...recipe, unknowns: { steps: [], places: [...recipe.unknowns.places, ...places] } },
    };
  };
  const { argv, mounts } = commandOf(order);
  const expected = new ExpectedCommands(order.stage, volume, argv, scope.variables.get('PATH') ?? '');
  const assume: Assume = (what, where, more) => {
    steps.add(`${what} (line ${at.line})`);
    for (const place of where) places.add(place);
    hasMissingData ||= more?.printsData === true;
    expected.update(current());
  };
  expected.update(current());
  const { code, errors, hasMetLimit } = yield* execute(
    { ...order, mounts },
    volume,
    argv,
    programsOf(order.stage, assume, current),
  );
  expected.restore();
  if (code === 0) return { steps: [...steps], places: [...places] };
  if (!hasMetLimit && !isDoubtful(current(), errors, { hasMissingData })) {
    const message = `process ${JSON.stringify(argv.join(' '))} did not complete successfully: exit code: ${code}`;
    throw new BuildError(message, { podman: `while running runtime: exit status ${code}`, exitCode: code });
  }
  const rest = placesOfCommand(order.stage, argv.slice(1).join(' '));
  return { steps: [...steps, `the rest of RUN (line ${at.line})`], places: [...places, ...rest], hasFailed: true };
}

/** Where a command line that did not run may have left files. */
export function placesOfCommand(stage: Stage, line: string): readonly string[] {
  return [folderOfStage(stage), ...pathsIn(line), ...SYSTEM_PLACES];
}

/** The options of each `--mount`. */
export function mountOptions({ flags }: Instruction, scope: Scope): readonly ReadonlyMap<string, string>[] {
  return flags.flatMap(([name, value]) =>
    name === 'mount' ? [new Map(expandWord(value, scope).split(',').map(splitVariable))] : [],
  );
}

/** Simplified: a cache starts empty in each step. Secrets and agents are never given, so their mounts stay absent. */
export function mountOf(options: ReadonlyMap<string, string>, stage: Stage, source: Source): readonly MountRequest[] {
  const type = options.get('type') ?? 'bind';
  const unknown = [...options].find(([key]) => !MOUNT_KEYS.test(key));
  if (unknown !== undefined) throw new BuildError(`unexpected key '${unknown[0]}' in '${unknown.join('=')}'`);
  if (type === 'secret' || type === 'ssh') {
    if ((options.get('required') ?? 'false') !== 'false')
      throw new BuildError(`${type} ${options.get('id') ?? 'default'}: not found`);
    return [];
  }
  if (!/^(?:bind|cache|tmpfs)$/.test(type)) throw new BuildError(`unsupported mount type "${type}"`);
  const target = options.get('target') ?? options.get('dst') ?? options.get('destination') ?? '';
  const path = toBytes(cleanPath(target.startsWith('/') ? target : `${folderOfStage(stage)}/${target}`));
  if (path === '/') throw new BuildError('invalid mount target "/"');
  const volume = new Volume();
  filesOfStage({ volume }).changeMode('/', 0o777);
  if (type !== 'bind') return [{ path, volume }];
  const name = options.get('source') ?? options.get('src') ?? '.';
  if (!copyForMount(source, name, volume, '/content') && !(source.stage && mayExist(source.stage, cleanPath(name))))
    throw notFound(source, name);
  return [{ path, volume, subPath: 'content', isReadOnly: !options.has('rw') && !options.has('readwrite') }];
}

function commandOf({ at: { list, text, heredocs }, stage, mounts }: RunOrder): {
  readonly argv: readonly string[];
  readonly mounts: readonly MountRequest[];
} {
  if (list !== undefined) return { argv: list, mounts };
  const [first] = heredocs;
  if (first?.marker !== text)
    return {
      argv: [...stage.shell, [text, ...heredocs.map(({ content, name }) => content + name)].join('\n')],
      mounts,
    };
  if (!first.content.startsWith('#!')) return { argv: [...stage.shell, first.content], mounts };
  const volume = new Volume();
  putFile(volume, `/${first.name}`, toBytes(first.content), 0o755);
  return {
    argv: [...stage.shell, `${HEREDOC_FOLDER}/${first.name}`],
    mounts: [...mounts, { path: HEREDOC_FOLDER, volume }],
  };
}

function programsOf({ base }: Stage, assume: Assume, current: () => Stage): ReadonlyMap<Bytes, Program> {
  const programs = new Map(commonPrograms());
  const standIn: Program = (process) => assumeCommand(process, assume);
  for (const name of STAND_INS) programs.set(name, standIn);
  for (const name of PACKAGE_MANAGERS)
    programs.set(name, (process) => managePackages(process, assume, { needsLists: base.contents === 'debian' }));
  for (const name of INTERPRETERS) {
    const real = programs.get(name) ?? standIn;
    programs.set(name, (process) => {
      const [, first = ''] = process.argv;
      const mayNeedPackages = current().recipe.unknowns.places.length > 0 && process.files.facts(first).ok;
      return first === '-m' || mayNeedPackages ? standIn(process) : real(process);
    });
  }
  return programs;
}

function* execute(
  { call, stage, scope, mounts, print }: RunOrder,
  volume: Volume,
  argv: readonly string[],
  programs: ReadonlyMap<Bytes, Program>,
): Task<{ readonly code: number; readonly errors: string; readonly hasMetLimit?: boolean }> {
  const { sim, cpuClock } = call.host;
  const name = stage.recipe.settings.user || String(stage.base.user?.uid ?? 0);
  const account = accountOf(stage, name);
  if (account === undefined) throw new BuildError(`unable to find user ${name}: no matching entries in passwd file`);
  const notes = new Set<Bytes | undefined>();
  const onRejection: GapNotes['onRejection'] = (process, error) => {
    const note = loadPrograms().noteOnRejection(process, error);
    notes.add(note);
    return note;
  };
  const own = { volume, mounts, programs, gapNotes: { onRejection }, background: false, ...(cpuClock && { cpuClock }) };
  const system = new ContainerSystem(sim, {
    ...own,
    hostname: 'buildkitsandbox',
    network: isolatedNetwork('127.0.0.1'),
  });
  const relay = new Relay();
  const environment = new Map(
    [['HOME', account.home] as const, ...scope.variables].map(([key, value]) => [toBytes(key), toBytes(value)]),
  );
  const descriptors = new Map([emptyInput, relay.file(1), relay.file(2)].entries());
  const { uid, gid } = account;
  const launch = { argv: argv.map(toBytes), environment, folder: toBytes(folderOfStage(stage)), descriptors, uid, gid };
  const started = system.launch({ ...launch, onEnd: (code) => relay.end(code) });
  let errors = '';
  if (!started.ok) {
    yield* print(
      toBytes(
        `runc run failed: unable to start container process: error during container init: ${runcError(argv[0] ?? '', started.error)}\n`,
      ),
    );
    return { code: 1, errors };
  }
  let isInterrupted = false;
  const stopListening = onInterrupt(call.process, () => {
    isInterrupted = true;
    system.signalEntry('KILL');
  });
  const code = yield* relay.drain(function* (stream, bytes) {
    if (stream === 2) errors = (errors + bytes).slice(-KEPT_ERROR_BYTES);
    yield* print(bytes);
  });
  stopListening();
  if (isInterrupted)
    throw new BuildError('Canceled: context canceled', { podman: 'interrupted', exitCode: INTERRUPTED });
  // A note on an option must not turn a failed step into an assumed one.
  const lines = errors.split('\n').filter((line) => !notes.has(`${line}\n`) && !isNoteOnIgnored(line));
  return { code, errors: toText(lines.join('\n')), hasMetLimit: system.unsimulated.some(changesVerdict) };
}

/**
 * Whether the last error may come from what the simulation lacks: a file, a command, a user, an option, or the output
 * of a command.
 */
function isDoubtful(stage: Stage, errors: string, { hasMissingData }: { readonly hasMissingData: boolean }): boolean {
  if (/kubelab|(?:unrecognized|unknown|invalid) option/i.test(errors)) return !/not an apk command/.test(errors);
  const lines = errors.trimEnd().split('\n');
  const last = lines.at(-1) ?? '';
  const [, command] = /([^\s:/]+): (?:command )?not found$/.exec(last) ?? [];
  if (command !== undefined && !last.includes(`/${command}:`))
    return !isMisspelt(command) && mayHaveCommand(stage, command);
  if (/(?:unknown|invalid) (?:user|group)|(?:user|group) .* does not exist/.test(last))
    return stage.base.contents === 'any' || mayExist(stage, '/etc/passwd');
  if (/No module named|Cannot find module/.test(errors)) return stage.recipe.unknowns.places.length > 0;
  if (!/no such file|not found|nonexistent|can't cd/i.test(last)) return hasMissingData;
  // Only a base whose files are unknown may also begin in an unknown folder.
  const isFolderKnown = stage.base.contents !== 'any' || stage.recipe.settings.workingDir !== '';
  const relativeTo: Stage = isFolderKnown ? { ...stage, base: { ...stage.base, contents: 'none' } } : stage;
  const words = last
    .split(/[\s'"‘’`:]+/)
    .slice(1)
    .filter((word) => /\w/.test(word));
  // If the error has a path, its other words are only the message, and name no file in the working folder.
  const paths = words.filter((word) => word.includes('/'));
  return (paths.length > 0 ? paths : words).some((word) =>
    word.startsWith('/')
      ? mayExist(stage, cleanPath(word))
      : mayExist(relativeTo, cleanPath(`${folderOfStage(stage)}/${word}`)),
  );
}
