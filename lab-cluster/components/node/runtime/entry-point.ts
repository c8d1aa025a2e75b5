// Decides what a container begins with: a command that runs as a process, or the image's own program, which is
// described.
// Models `docker run`: command replaces the image's entry point, args replace the arguments after it.
import { rulesFor } from '../../operators/operator-definition.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { baseCommands } from '../images/base-commands.ts';
import { isConfigured, isWithin } from '../images/configured-by.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { unknownProgramIn } from '../images/unlisted-image.ts';
import type { ContainerConfig } from './cri.ts';
import { DEFAULT_PATH, imageFiles, SERVER_ENTRY } from './image-files.ts';
import { imageProgram } from './image-program.ts';
import { loadedLibraries } from './named-files.ts';
import type { Program } from './program.ts';
import { scriptOf } from '../images/script-of.ts';
import { isForeignScript, serverOf } from './understood.ts';

export type EntryPoint =
  /** `program` needs no events while it runs. `argv`: as `ps` shows it. */
  | { readonly program: Program; readonly argv: readonly string[] }
  | { readonly program?: undefined; readonly argv: readonly string[] };

/** `sharesPort`: another container of the pod has a server on the same port, so that one of them will fail. */
export function entryPointOf(image: ImageDefinition, config: ContainerConfig, { sharesPort = false } = {}): EntryPoint {
  const words = config.command.length > 0 ? [...config.command, ...config.args] : commandInArgs(image, config.args);
  const [first, ...options] = words;
  if (namesNoProgram(config.command[0] ?? '')) return { argv: words };
  const own = image.executables[0] ?? image.repository.slice(image.repository.lastIndexOf('/') + 1);
  if (first === undefined)
    return ownProgram(image, config, { options: config.args, argv: [own, ...config.args], sharesPort });
  if (image.executables.includes(first) || image.executables.includes(nameOf(first)))
    return ownProgram(image, config, { options, argv: words, sharesPort });
  if (image.contents === 'any' && (isForeignScript(words) || isUnknown(image, config, words)))
    return { program: imageProgram(unknownProgramIn(image), forOperator(image, config, words), options), argv: words };
  return { argv: words };
}

interface OwnCommand {
  readonly options: readonly string[];
  readonly argv: readonly string[];
  readonly sharesPort: boolean;
}

/**
 * A server that the pod configures runs from the beginning, because it may end with an error. Others wait for their
 * first client.
 */
function ownProgram(
  image: ImageDefinition,
  config: ContainerConfig,
  { options, argv, sharesPort }: OwnCommand,
): EntryPoint {
  const program = imageProgram(image, forOperator(image, config, argv), options);
  if (runsOwnScript(image) && program.exitCode === 0) return { argv: [SERVER_ENTRY, ...argv] };
  const isServer =
    image.server !== undefined && (image.exit !== undefined || program.stages.some(({ doing }) => doing === 'serving'));
  return isServer && (sharesPort || isConfigured(image, config, options))
    ? { argv: [SERVER_ENTRY, ...argv] }
    : { program, argv };
}

/**
 * The script of a user's image file may do anything, so it can't wait for a client. The built-in ones only start a
 * server.
 */
function runsOwnScript({ server = [], isBuiltIn }: ImageDefinition): boolean {
  return isShell(server[0] ?? '') && isBuiltIn !== true;
}

/** The rules of an operator decide when its container ends. */
function forOperator({ operator }: ImageDefinition, config: ContainerConfig, argv: readonly string[]): ContainerConfig {
  return operator !== undefined && rulesFor(operator, argv).length > 0 ? { ...config, runsToEnd: false } : config;
}

/**
 * An option, or a whole command line in one string. No image has such a file, but the name of a folder may have a
 * space.
 */
function namesNoProgram(word: string): boolean {
  return word.startsWith('-') || (/\s/.test(word) && !/^\/[^\s]*(?: [A-Z]\w*)+\/\S+$|^\w:\\/.test(word));
}

export function isShell(word: string): boolean {
  return /^(?:\/(?:usr\/)?bin\/)?(?:sh|bash|ash|dash)$/.test(word);
}

/**
 * Returns the command in `args`. Without an entry point args are the command. Most entry points also run a command in
 * args.
 */
function commandInArgs(image: ImageDefinition, args: readonly string[]): readonly string[] {
  if (image.entrypoint !== undefined) return [...image.entrypoint, ...(args.length > 0 ? args : (image.command ?? []))];
  if (image.args === 'command') return args.length > 0 ? args : (image.command ?? []);
  const [first = ''] = args;
  const isCommand = isShell(first) || baseCommands.debian.has(nameOf(first)) || image.tools.includes(nameOf(first));
  return image.contents !== 'none' && isCommand ? args : [];
}

/** Whether the command line starts a program or script, or loads a library, of an image whose files are unknown. */
function isUnknown(
  image: ImageDefinition,
  { mounts, workingDir = '' }: ContainerConfig,
  words: readonly string[],
): boolean {
  const files = filesOf(imageFiles(image), { nowS: 0 });
  const isMissing = (path: string): boolean => {
    const whole = path.startsWith('/') ? path : `${workingDir}/${path}`;
    return !mounts.some((mount) => isWithin(whole, mount.path)) && !files.facts(whole).ok;
  };
  const [first = ''] = words;
  const file = scriptOf(words);
  if (file !== undefined) return isMissing(file);
  if (serverOf(words) !== undefined) return false;
  if (
    first.includes('/') ? isMissing(first) : DEFAULT_PATH.split(':').every((folder) => isMissing(`${folder}/${first}`))
  )
    return true;
  const shell = words.findIndex(isShell);
  if (shell >= 0 && loadedLibraries(words).some(isMissing)) return true;
  const operands = shell < 0 ? [] : words.slice(shell + 1);
  const script = operands.find((word) => !/^[-+]/.test(word));
  return script !== undefined && !operands.some((word) => /^-[a-z]*c/.test(word)) && isMissing(script);
}

/** `/usr/bin/date` is `date`. */
function nameOf(word: string): string {
  return word.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\/(?=[^/]+$)/, '');
}
