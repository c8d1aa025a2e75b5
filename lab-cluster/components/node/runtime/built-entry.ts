// Decides what a container of a built image begins with: the settings of its Dockerfile, and a placeholder for a
// program that the simulation does not have.
import { toBytes, toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { programNameOf } from '../../../unix/system/executable.ts';
import { mayBeCreated, splitVariable } from '../images/built/built-image.ts';
import { cleanPath } from '../images/conditions/start-paths.ts';
import { isWithin } from '../images/configured-by.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { unlistedImage } from '../images/unlisted-image.ts';
import type { ContainerConfig } from './cri.ts';
import { type EntryPoint, entryPointOf, isShell } from './entry-point.ts';
import { CLIENT_PROGRAM, DEFAULT_PATH, imageFiles, UNKNOWN_PROGRAM } from './image-files.ts';
import { imageProgram } from './image-program.ts';
import { isMisspelt, namedCommands } from './named-commands.ts';
import { scriptOf } from '../images/script-of.ts';
import { projectPlaceholder } from './start/project-placeholder.ts';

const STAND_INS: ReadonlySet<string> = new Set(['absent', CLIENT_PROGRAM, UNKNOWN_PROGRAM]);
const INTERPRETERS = /^(?:python[\d.]*|node|nodejs|npm|npx|yarn)$/;
const BUILTINS =
  /^(?:cd|export|set|unset|trap|wait|exit|read|local|return|shift|source|eval|umask|ulimit|command|break|continue)$/;
const MAX_SCRIPT_DEPTH = 2;

/** The configuration as if the pod had also given the settings of the image's Dockerfile. */
export function withImageSettings(image: ImageDefinition, config: ContainerConfig): ContainerConfig {
  if (image.built === undefined) return withArgsAsCommand(image, config);
  const { settings, account } = image.built;
  const home = account !== undefined && config.user?.uid === undefined ? [`HOME=${account.home}`] : [];
  const env = [...home, ...settings.env].map(splitVariable).map(([name, value]) => ({ name, value }));
  const own = { ...config, env: [...env, ...config.env], workingDir: config.workingDir ?? image.workingDir ?? '/' };
  if (config.command.length > 0) return own;
  const exposed = settings.ports.filter((port) => port.endsWith('/tcp')).map((port) => Number.parseInt(port, 10));
  const isServer =
    image.project === undefined && exposed.length > 0 && config.args.length === 0 && config.isInit !== true;
  const serving = isServer ? { ...own, exposedPorts: exposed, runsToEnd: false } : own;
  const args = config.args.length > 0 ? config.args : (settings.cmd ?? []);
  if (settings.entrypoint !== undefined && settings.entrypoint.length > 0)
    return { ...serving, command: settings.entrypoint, args };
  const [first = '-'] = args;
  // The start script of a base runs a command in its arguments.
  const isOther = !first.startsWith('-') && !image.executables.includes(first) && image.entrypoint === undefined;
  const isCommand =
    isOther && (image.isUnlisted === true || image.args === 'command' || locate(image, own, first) !== undefined);
  return settings.entrypoint !== undefined || isCommand
    ? { ...serving, command: args, args: [] }
    : { ...serving, args };
}

/**
 * Without an entry point, the runtime tries to execute an option in `args`. A Dockerfile that was only guessed doesn't
 * prove that.
 */
function withArgsAsCommand({ project }: ImageDefinition, config: ContainerConfig): ContainerConfig {
  if (project?.lacksEntrypoint !== true || project.isNameGuessed) return config;
  const startsWithOption = config.command.length === 0 && config.args[0]?.startsWith('-') === true;
  return startsWithOption ? { ...config, command: config.args, args: [] } : config;
}

/** Why no container can be made of a built image. `config` comes from `withImageSettings`. */
export function builtImageProblem(
  { built }: ImageDefinition,
  { command, args, user }: ContainerConfig,
): 'user' | 'command' | undefined {
  if (built === undefined) return undefined;
  const { settings, account, baseImage } = built;
  if (settings.user !== '' && account === undefined && user?.uid === undefined) return 'user';
  const hasOwn = settings.entrypoint === undefined && (baseImage.contents !== 'none' || baseImage.args !== 'command');
  return command.length + args.length === 0 && !hasOwn ? 'command' : undefined;
}

/** Like `entryPointOf`, for all images. */
export function plannedEntry(...[image, config, options]: Parameters<typeof entryPointOf>): EntryPoint {
  if (image.built === undefined)
    return (image.project && projectPlaceholder(image, image.project, config)) ?? entryPointOf(image, config, options);
  const argv = [...config.command, ...config.args];
  // Simplified: only the end of the first process is seen, which ends the container.
  if (isDetachingNginx(image, config, argv)) return { argv: ['true'] };
  if (config.command.length === 0 || !needsPlaceholder(image, config, argv, 0))
    return entryPointOf(image, config, options);
  return { program: imageProgram(unlistedImage(image.repository), config, argv.slice(1)), argv };
}

/** A CMD replaces the option `daemon off` of the base, and without it nginx goes into the background. */
function isDetachingNginx(
  { repository, files }: ImageDefinition,
  { mounts }: ContainerConfig,
  argv: readonly string[],
): boolean {
  return (
    repository === 'docker.io/library/nginx' &&
    /^(?:\/usr\/sbin\/)?nginx$/.test(simpleCommand(argv).join(' ')) &&
    !mounts.some(({ path }) => isWithin('/etc/nginx/nginx.conf', path)) &&
    !Object.values(files).some((text) => /\bdaemon\s+off\b/.test(text))
  );
}

/** The words of `sh -c 'python app.py'` are `python` and `app.py`. Other command lines stay as they are. */
function simpleCommand(words: readonly string[]): readonly string[] {
  const [shell = '', option, script = ''] = words;
  return isShell(shell) && option === '-c' && /^[\w ./:=-]+$/.test(script) ? script.trim().split(/ +/) : words;
}

/**
 * Whether a command line starts a program that the simulation does not have, or one that may need packages which it did
 * not install.
 */
function needsPlaceholder(
  image: ImageDefinition,
  config: ContainerConfig,
  words: readonly string[],
  depth: number,
): boolean {
  const unknowns = image.built?.unknowns ?? { steps: [], places: [] };
  const hasUnknownFiles = unknowns.places.length > 0;
  const isUnknown = (name: string): boolean => {
    const found = locate(image, config, name);
    // No package brings a misspelt command, or a script of the working folder whose `./` is missing.
    if (
      found === undefined &&
      (isMisspelt(name) || (/\.\w+$/.test(name) && locate(image, config, `./${name}`) !== undefined))
    )
      return false;
    if (found === undefined)
      return !BUILTINS.test(name) && pathsOf(config, name).some((path) => mayBeCreated(unknowns, path));
    const program = programNameOf(found.content);
    if (program !== undefined && INTERPRETERS.test(program))
      return hasUnknownFiles && !lacksScript(image, config, words);
    if (program !== undefined) return STAND_INS.has(program) && found.isExecutable;
    if (found.content.startsWith('\x7fELF')) return found.isExecutable;
    if (depth >= MAX_SCRIPT_DEPTH || (!found.isExecutable && name === words[0])) return false;
    const [, interpreter = 'sh'] = /^#![ \t]*(?:\/usr\/bin\/env +)?(\S+)/.exec(found.content) ?? [];
    return needsPlaceholder(
      image,
      config,
      isShell(interpreter) ? ['sh', `${toText(found.content)}\n`] : [interpreter],
      depth + 1,
    );
  };
  return namedCommands(words).some(isUnknown);
}

/** The real interpreter fails without its script, whatever packages it has. */
function lacksScript(image: ImageDefinition, config: ContainerConfig, words: readonly string[]): boolean {
  const script = scriptOf(simpleCommand(words));
  if (script === undefined || !/\.(?:py|[cm]?js)$/.test(script) || image.built === undefined) return false;
  const path = absolute(config, script);
  const isMounted = config.mounts.some((mount) => isWithin(path, mount.path));
  return !isMounted && locate(image, config, path) === undefined && !mayBeCreated(image.built.unknowns, path);
}

function locate(
  image: ImageDefinition,
  config: ContainerConfig,
  name: string,
): { readonly content: string; readonly isExecutable: boolean } | undefined {
  const files = filesOf(imageFiles(image), { nowS: 0 });
  for (const path of pathsOf(config, name).map(toBytes)) {
    const content = files.readFile(path);
    if (content.ok) return { content: content.value, isExecutable: files.mayAccess(path, 'execute') };
  }
  return undefined;
}

function pathsOf(config: ContainerConfig, name: string): readonly string[] {
  if (name.includes('/')) return [absolute(config, name)];
  const folders = config.env.findLast((variable) => variable.name === 'PATH')?.value ?? DEFAULT_PATH;
  return folders.split(':').map((folder) => absolute(config, `${folder}/${name}`));
}

function absolute({ workingDir = '/' }: ContainerConfig, path: string): string {
  return cleanPath(path.startsWith('/') ? path : `${workingDir}/${path}`);
}
