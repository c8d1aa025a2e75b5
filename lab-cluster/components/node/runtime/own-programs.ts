// The programs of images that are described, not written: as processes they print their log, serve their ports and end
// as described.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Bytes, Process, Program, System } from '../../../unix/program.ts';
import { keepOnLoopback } from '../../../unix/sockets/loopback.ts';
import type { Exit } from '../../client/settings/read-flags.ts';
import { loadControlPlane } from '../../control-plane/load-control-plane.ts';
import type { StartResult } from '../images/conditions/condition-types.ts';
import { ownOptions } from '../images/conditions/start-paths.ts';
import type { FileState, ImageDefinition } from '../images/image-definition.ts';
import { unknownProgramIn } from '../images/unlisted-image.ts';
import { CONTROL_PLANE, tagOf } from './component-process.ts';
import { fillText } from './container-output.ts';
import type { ContainerConfig } from './cri.ts';
import { CLIENT_PROGRAM, COMPUTED_PROGRAM, OWN_PROGRAM, SERVER_ENTRY, UNKNOWN_PROGRAM } from './image-files.ts';
import { imageProgram } from './image-program.ts';
import { runImageServer, serveLater } from './image-server.ts';
import { lifetimeUs, placeholderFact, type Program as DescribedProgram } from './program.ts';
import { reviewChecks } from './review-checks.ts';
import { hasStartScript, programAfter, type StartCommand } from './start/start-script.ts';
import { scriptOf } from '../images/script-of.ts';
import { serverOf } from './understood.ts';

/** The container in which a program runs. */
export interface ProgramHost {
  readonly image: ImageDefinition;
  readonly config: ContainerConfig;
  readonly podName: string;
  /** Whether the image's server runs but does not listen yet. */
  readonly isStarting: () => boolean;
  /** What the start script has found when the container was created. */
  readonly start: StartResult | undefined;
  readonly runStartScript: (env: ContainerConfig['env'], command: StartCommand) => StartResult;
  readonly onServe: (program: DescribedProgram) => void;
  /**
   * The container began with this program, so its log and its end are computed. Its process only shows that it runs.
   */
  readonly computed?: DescribedProgram;
}

export function ownPrograms(
  hostOf: (system: System) => ProgramHost,
  isOfProbeOrHook: (process: Process) => boolean,
): ReadonlyMap<Bytes, Program> {
  const programFrom = (imageOf: (host: ProgramHost) => ImageDefinition): Program =>
    function* start(process) {
      const host = hostOf(process.system);
      const env = [...process.environment].map(([name, value]) => ({ name: toText(name), value: toText(value) }));
      const image = imageOf(host);
      const exit = CONTROL_PLANE.has(image.component)
        ? loadControlPlane().exitOf(image.component ?? '', process.argv.map(toText), tagOf(host.config.image))
        : undefined;
      if (exit !== undefined) return yield* printExit(process, exit);
      const result = hasStartScript(image) ? yield* passStartScript(process, host, env) : {};
      dropIgnoredVariables(process, image, result);
      const program = programAfter(
        imageProgram(image, { ...host.config, env }, process.argv.slice(1).map(toText)),
        result,
      );
      if (program.isPlaceholder) process.record(placeholderFact(program));
      const isServer =
        result.met?.effect !== 'exit' &&
        (process.argv[0] === SERVER_ENTRY ||
          result.met?.effect === 'loopback' ||
          startsDatabase(process, image, program));
      if (result.met?.effect === 'loopback') keepOnLoopback(process.system);
      return yield* isServer ? startServer(process, host, program) : run(process, host, program);
    };
  const placeholder = programFrom(({ image }) => unknownProgramIn(image));
  const unlisted: Program = (process) => {
    const host = hostOf(process.system);
    // A probe often runs the container's own program with other arguments, such as `server healthcheck`.
    const isClient = isOfProbeOrHook(process) && !repeatsCommand(process, host);
    return isClient ? askServer(process, host) : placeholder(process);
  };
  return new Map([
    [COMPUTED_PROGRAM, (process) => runComputed(process, hostOf(process.system))],
    [OWN_PROGRAM, programFrom(({ image }) => image)],
    [CLIENT_PROGRAM, (process) => askServer(process, hostOf(process.system))],
    [
      UNKNOWN_PROGRAM,
      (process) => (hasItsScript(process) ? (serverOf(process.argv.map(toText))?.run ?? unlisted) : unlisted)(process),
    ],
  ]);
}

/** A script calls the image's entry point. A description cannot answer the clients of a database. */
function startsDatabase({ argv }: Process, image: ImageDefinition, { ports }: DescribedProgram): boolean {
  const [first = '', ...words] = argv.map(toText);
  const isDatabase = image.server !== undefined && image.protocol === 'tcp' && ports.length > 0;
  const isEntryPoint = first.includes('entrypoint') && ownOptions(image, [first], words) !== undefined;
  return isDatabase && isEntryPoint;
}

function* printExit(process: Process, { lines, exitCode }: Exit): Task<number> {
  const text = toBytes(`${lines.join('\n')}\n`);
  yield* exitCode === 0 ? process.print(text) : process.complain(text);
  return exitCode;
}

/** The simulated servers read the variables that only a start script reads in the real image. */
function dropIgnoredVariables(
  { environment }: Process,
  { data }: ImageDefinition,
  start: StartResult | undefined,
): void {
  if (start?.met?.effect === 'ignored') for (const name of data?.setOnce ?? []) environment.set(name, '');
}

const RETRY_MS = 1_000;

/** Repeats the tests while the program waits for a condition to pass. */
function* passStartScript(
  process: Process,
  { image, config, start, runStartScript }: ProgramHost,
  env: ContainerConfig['env'],
): Task<StartResult> {
  const [first = '', ...words] = process.argv.map(toText);
  const isEntry = first === SERVER_ENTRY;
  const options = isEntry ? ownOptions(image, config.command, config.args) : ownOptions(image, [first], words);
  if (options === undefined) return {};
  const command = { options, calledAs: isEntry ? undefined : first };
  let result = (isEntry ? start : undefined) ?? runStartScript(env, command);
  for (let waitedMs = 0; waitedMs < (result.met?.retryMs ?? 0); waitedMs += RETRY_MS) {
    const [line = ''] = (result.met?.log ?? '').split('\n');
    const { clock, hostname } = process.system;
    yield* process.print(toBytes(`${fillText(line, { name: hostname, calendar: clock.calendar }, clock.nowUs)}\n`));
    yield* process.sleep(RETRY_MS);
    result = runStartScript(env, command);
  }
  return result;
}

function repeatsCommand({ argv }: Process, { config }: ProgramHost): boolean {
  return argv.map(toText).join(' ') === [...config.command, ...config.args].join(' ');
}

/** False: the image brings the script, so nothing is known of it. */
function hasItsScript({ argv, files }: Process): boolean {
  const script = scriptOf(argv.map(toText));
  return script === undefined || files.facts(toBytes(script)).ok;
}

/** Simplified: clients such as `pg_isready` succeed as soon as the image's server has started. */
function* askServer(process: Process, { isStarting }: ProgramHost): Task<number> {
  if (!isStarting()) return 0;
  yield* process.complain(`${process.argv[0]}: the server has not started yet\n`);
  return 1;
}

/** The server that clients of the container reach. It costs nothing while it waits for them. */
function* runComputed(process: Process, { image, config, start, computed: program }: ProgramHost): Task<number> {
  if (program === undefined) return 1;
  dropIgnoredVariables(process, image, start);
  if (program.ports.length === 0) return yield* waitForStop(process, program);
  return yield* runImageServer(process, image, program, (path, object) => reviewChecks.get(config)?.(path, object));
}

function* startServer(process: Process, { image, podName }: ProgramHost, program: DescribedProgram): Task<number> {
  process.fork((child) => printStart(child, podName, program), { isDetached: true });
  yield* process.sleep(image.startMs);
  // Now the kernel compares the server's memory with the limit.
  yield* process.useMemory(0);
  return yield* runImageServer(process, image, program);
}

function* printStart(process: Process, name: string, { prints = [] }: DescribedProgram): Task<number> {
  const { clock } = process.system;
  let atMs = 0;
  for (const print of prints) {
    if (print.when !== undefined && print.when.is !== stateOf(process, print.when.path)) continue;
    if (print.atMs > atMs) yield* process.sleep(print.atMs - atMs);
    atMs = Math.max(atMs, print.atMs);
    yield* process.print(toBytes(`${fillText(print.text, { name, calendar: clock.calendar }, clock.nowUs)}\n`));
  }
  return 0;
}

function stateOf({ files }: Process, path: string): FileState['is'] {
  if (!files.facts(toBytes(path)).ok) return 'missing';
  return files.open(toBytes(path), { write: true, append: true }).ok ? 'writable' : 'readOnly';
}

function* waitForStop(process: Process, { onTerm }: DescribedProgram): Task<number> {
  if (onTerm === undefined) for (;;) yield* process.pause();
  let isStopping = false;
  process.onSignal('TERM', () => (isStopping = true));
  while (!isStopping) yield* process.pause();
  yield* process.sleep(onTerm.afterMs);
  return onTerm.exitCode;
}

function* run(process: Process, { onServe, podName, image }: ProgramHost, program: DescribedProgram): Task<number> {
  const { clock } = process.system;
  const startUs = clock.nowUs;
  const { prints = [], exitMessage, ...server } = program;
  const { onTerm, exitCode } = server;
  let isStopping = false;
  if (onTerm === undefined) process.onSignal('TERM', 'ignore');
  else process.onSignal('TERM', () => (isStopping = true));
  onServe(server);
  const listener = server.ports.length > 0 ? process.fork((child) => serveLater(child, image, server)) : undefined;
  // A server with routes is the whole program, so the program fails if its port is taken.
  const failsWithListener = listener !== undefined && image.routes.length > 0;
  if (failsWithListener) process.onSignal('CHLD', () => {});
  const endUs = startUs + (lifetimeUs(program) ?? Number.POSITIVE_INFINITY);
  const due = prints.map((print) => ({ ...print, atUs: startUs + print.atMs * 1000 }));
  const say = (text: string): Task<unknown> =>
    process.print(toBytes(`${fillText(text, { name: podName, calendar: clock.calendar }, clock.nowUs)}\n`));
  while (!isStopping && clock.nowUs < endUs) {
    if (failsWithListener && !listener.isRunning) return yield* listener.wait();
    for (const print of due) {
      if (print.atUs > clock.nowUs) continue;
      yield* say(print.text);
      print.atUs = print.everyMs === undefined ? Number.POSITIVE_INFINITY : print.atUs + print.everyMs * 1000;
    }
    const nextUs = Math.min(endUs, ...due.map(({ atUs }) => atUs));
    if (nextUs === Number.POSITIVE_INFINITY) yield* process.pause();
    else yield* process.sleep((nextUs - clock.nowUs) / 1000);
  }
  if (isStopping && onTerm !== undefined) {
    onServe({ ...server, ports: [] });
    if (listener !== undefined) process.system.kill(listener.pid, 'TERM', process);
    yield* process.sleep(onTerm.afterMs);
    return onTerm.exitCode;
  }
  if (exitMessage !== undefined) yield* say(exitMessage);
  // The kernel kills the whole container, and with it the script that has started the program.
  if (program.exitReason === 'OOMKilled') yield* process.useMemory(Number.POSITIVE_INFINITY);
  return exitCode;
}
