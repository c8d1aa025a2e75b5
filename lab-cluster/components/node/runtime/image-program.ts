// Builds the default program of an image for one container, from the image's definition: ports, page, log, start and
// end.
import { rootPowers } from '../../../unix/system/capabilities.ts';
import { isConfigured, isWithin } from '../images/configured-by.ts';
import type { FileState, ImageDefinition, ImageExit } from '../images/image-definition.ts';
import { keepsRunning } from '../images/keeps-running.ts';
import { movedPorts } from '../images/moved-ports.ts';
import { versionOf } from '../images/versions.ts';
import type { ContainerConfig } from './cri.ts';
import type { Print, Program } from './program.ts';
import { confirmedProbePorts, guessedProbePorts, placeholderPorts, usualPortsOf } from './start/placeholder-ports.ts';

/** `options` are the arguments that the pod passes to the program. */
export function imageProgram(image: ImageDefinition, config: ContainerConfig, options: readonly string[]): Program {
  const { requiredEnv } = image;
  if (requiredEnv !== undefined && !config.env.some(({ name }) => requiredEnv.anyOf.includes(name)))
    return exitingProgram(requiredEnv.exit, []);
  const texts = textsOf(image, config.image);
  const hasOwnFiles = !isConfigured(image, config, options);
  const prints = hasOwnFiles ? texts.printsWhen[ownState(config)] : texts.prints;
  if (exceedsLimit(image, config.memoryLimitBytes))
    return { ...exitingProgram({ afterMs: image.startMs, code: 137 }, prints), exitReason: 'OOMKilled' };
  const message = writeError(image, config);
  if (message !== undefined) return exitingProgram({ afterMs: image.startMs / 2, code: 1, message }, prints);
  if (image.exit !== undefined)
    return config.tty && image.interactive ? waitingForInput : exitingProgram(image.exit, prints);
  if (
    image.ports === undefined &&
    config.runsToEnd &&
    !keepsRunning(image, options, config.isInit === true ? 'init' : 'other')
  )
    return { ...shortTask, prints, ...(image.isUnlisted && { isPlaceholder: true }) };
  if (image.isUnlisted === true)
    return {
      ...servingProgram(image, texts, [], prints),
      isPlaceholder: true,
      ...placeholderPorts(image, config, options),
    };
  const moved = image.portFrom && movedPorts(image, (name) => config.env.findLast((each) => each.name === name)?.value);
  if (moved !== undefined) return servingProgram({ ...image, ports: moved }, texts, moved, prints);
  const isHealthProbed = config.probedPorts?.some((port) => image.healthPorts?.includes(port)) === true;
  if (!hasOwnFiles || image.ports === undefined || isHealthProbed)
    return servingProgram(image, texts, portsOf(image, config), prints);
  let server = texts.servers.get(prints);
  if (server === undefined) texts.servers.set(prints, (server = servingProgram(image, texts, image.ports, prints)));
  return server;
}

/** The image's own program is killed as soon as it starts, because it needs more than the container may use. */
export function exceedsLimit({ memoryBytes }: ImageDefinition, limitBytes: number | undefined): boolean {
  return limitBytes !== undefined && memoryBytes >= limitBytes;
}

function servingProgram(
  image: ImageDefinition,
  texts: ImageTexts,
  ports: readonly number[],
  prints: readonly Print[],
): Program {
  const plainPorts = image.ports?.filter((port) => !image.tlsPorts.includes(port)) ?? [];
  return {
    stages: [{ doing: 'starting', ms: image.startMs }, { doing: 'serving' }],
    exitCode: 0,
    ports,
    prints,
    ...(plainPorts.length === 0 ? {} : { plainPorts }),
    ...(image.tlsPorts.length === 0 ? {} : { tlsPorts: image.tlsPorts }),
    ...(image.protocol === 'tcp' ? {} : { page: texts.page }),
    ...(image.stop === 'ignored'
      ? {}
      : { onTerm: { afterMs: image.stop.afterMs, exitCode: image.stop.code, prints: texts.lastLines } }),
  };
}

/** What a program prints and serves, with the name and version of its image filled in. */
interface ImageTexts {
  readonly name: string;
  readonly prints: readonly Print[];
  /** For a program with the files of its image, by their state. */
  readonly printsWhen: Readonly<Record<OwnState, readonly Print[]>>;
  /** The programs of containers that do not configure the server, by what they print. */
  readonly servers: Map<readonly Print[], Program>;
  readonly page: string;
  readonly lastLines: readonly string[];
}

/** The texts for the last name of each image. Thousands of replicas share them. */
const lastTexts = new WeakMap<ImageDefinition, ImageTexts>();

function textsOf(image: ImageDefinition, name: string): ImageTexts {
  const known = lastTexts.get(image);
  if (known?.name === name) return known;
  const version = versionOf(image, name);
  const fill = (text: string): string => text.replaceAll('{image}', name).replaceAll('{version}', version);
  const prints = image.logs.map(({ afterMs, everyMs, line, when, isSetUp }) => ({
    ...(isSetUp && { isSetUp }),
    atMs: afterMs,
    text: fill(line),
    ...(everyMs === undefined ? {} : { everyMs }),
    ...(when === undefined ? {} : { when }),
  }));
  const printsIf = (state: OwnState): readonly Print[] =>
    prints.filter(({ when }) => when === undefined || when.is === state);
  const texts = {
    name,
    prints,
    printsWhen: { readOnly: printsIf('readOnly'), writable: printsIf('writable') },
    servers: new Map<readonly Print[], Program>(),
    page: fill(image.page ?? ''),
    lastLines: image.stop === 'ignored' ? [] : (image.stop.logs?.map(fill) ?? []),
  };
  lastTexts.set(image, texts);
  return texts;
}

/** The state of the files that come with the image. */
type OwnState = Extract<FileState['is'], 'readOnly' | 'writable'>;

function ownState({ isRootReadOnly = false, user }: ContainerConfig): OwnState {
  return isRootReadOnly || (user?.uid ?? 0) !== 0 ? 'readOnly' : 'writable';
}

/** Simplified: a program that is not simulated in detail succeeds after a short time if the pod waits for its end. */
const shortTask: Program = {
  stages: [{ doing: 'working', ms: 1_500 }],
  exitCode: 0,
  ports: [],
  onTerm: { afterMs: 50, exitCode: 143 },
};
const waitingForInput: Program = { stages: [{ doing: 'working' }], exitCode: 0, ports: [] };

function exitingProgram({ afterMs, code, message }: ImageExit, prints: readonly Print[]): Program {
  const exitMessage = message === undefined ? {} : { exitMessage: message };
  return { stages: [{ doing: 'working', ms: afterMs }], exitCode: code, ports: [], prints, ...exitMessage };
}

/**
 * What the program says if the pod's user or its read-only root keeps it from writing a file. Undefined: it can write
 * all.
 */
function writeError({ writes, user }: ImageDefinition, config: ContainerConfig): string | undefined {
  const { mounts, isRootReadOnly = false, capabilities } = config;
  const uid = config.user?.uid ?? 0;
  const given = writes.find(({ ownerError }) => ownerError !== undefined);
  if (
    uid === 0 &&
    given?.ownerError !== undefined &&
    capabilities !== undefined &&
    !rootPowers(capabilities).givesFilesAway
  )
    return given.ownerError.replaceAll('{path}', given.path);
  if (!isRootReadOnly && (uid === 0 || uid === user?.uid)) return undefined;
  for (const { path, error } of writes) {
    const holders = mounts.filter((mount) => isWithin(path, mount.path.replace(/^\/var\/run(?=\/|$)/, '/run')));
    // Simplified: the container's user may write to all volumes that are not read-only.
    if (holders.some((mount) => mount.isReadOnly !== true)) continue;
    const [code, reason] =
      isRootReadOnly || holders.length > 0 ? ['30', 'Read-only file system'] : ['13', 'Permission denied'];
    return error.replaceAll('{path}', path).replaceAll('{code}', code).replaceAll('{reason}', reason);
  }
  return undefined;
}

/**
 * For a program that the pod configures, or whose image names no ports. It listens on the ports that the pod declares.
 */
function portsOf(image: ImageDefinition, config: ContainerConfig): readonly number[] {
  const declared = config.exposedPorts ?? config.ports;
  const own = image.ports ?? usualPortsOf(image, config);
  return [
    ...new Set([...own, ...declared, ...confirmedProbePorts(image, config), ...guessedProbePorts(image, config)]),
  ];
}
