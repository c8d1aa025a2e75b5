// Resolves the paths of start conditions, and finds the volume mount that holds a path.
import { isWithin } from '../configured-by.ts';
import type { ImageDefinition } from '../image-definition.ts';
import type { MountFacts, StartFacts } from './condition-types.ts';

type PathFacts = Pick<StartFacts, 'options' | 'variable' | 'workingDir'>;

/**
 * `{--dir|DATA_DIR|/data}` is the first of option, variable and path that has a value. `{1}` is the first argument, and
 * `{data}` the data folder. Undefined if no choice has a value, or if a value is unknown.
 */
export function resolvePath(template: string, { data }: ImageDefinition, facts: PathFacts): string | undefined {
  if (!template.startsWith('{')) return template;
  const [, choices = '', rest = ''] =
    /^\{([^{}]+)\}(.*)$/s.exec(template.replace(/^\{data\}/, () => data?.folder ?? '')) ?? [];
  if (choices === '')
    return data?.folder.startsWith('/') === true ? template.replace('{data}', () => data.folder) : undefined;
  for (const choice of choices.split('|')) {
    const value = valueOfChoice(choice, facts);
    if (typeof value !== 'string' || value.includes('$')) return undefined;
    if (value !== '') return cleanPath(`${value.startsWith('/') ? '' : facts.workingDir}/${value}${rest}`);
  }
  return undefined;
}

function valueOfChoice(choice: string, { options, variable }: PathFacts): ReturnType<PathFacts['variable']> {
  if (choice === '1') return options[0]?.startsWith('-') === false ? options[0] : '';
  return choice.startsWith('/') ? choice : choice.startsWith('-') ? valueOfOption(options, choice) : variable(choice);
}

/**
 * The value of `--name=value` or `--name value`. Empty without the option. PostgreSQL's `-c name=value` counts as
 * `--name=value`.
 */
function valueOfOption(options: readonly string[], name: string): string {
  const at = options.findLastIndex((word) => word === name || `--${word.replace(/^--/, '')}`.startsWith(`${name}=`));
  const word = options[at] ?? '';
  return word === name ? (options[at + 1] ?? '') : word.slice(word.indexOf('=') + 1);
}

/** Without `.`, `..` and doubled slashes. In the images, /var/run is a link to /run. */
export function cleanPath(path: string): string {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`.replace(/^\/var\/run(?=\/|$)/, '/run');
}

/**
 * The innermost mount with the path. `image`: a volume that the image declares, which hides the mounts of its parent
 * folders.
 */
export function holderOf<T extends Pick<MountFacts, 'path'>>(
  path: string,
  { volumes = [] }: ImageDefinition,
  mounts: readonly T[],
): T | 'image' | undefined {
  let holder: T | undefined;
  for (const mount of mounts)
    if (isWithin(path, mount.path) && mount.path.length >= (holder?.path.length ?? 0)) holder = mount;
  return volumes.some((volume) => isWithin(path, volume) && volume.length > (holder?.path.length ?? 0))
    ? 'image'
    : holder;
}

/** Whether a container's command begins with the start script of its image, or leaves the choice to the image. */
export function usesEntrypoint([first]: readonly string[]): boolean {
  return first === undefined || /entrypoint|\.sh$/.test(first);
}

/**
 * The arguments with which a container starts the program of its image. Undefined if it runs another command, or only
 * prints a version.
 */
export function ownOptions(
  image: ImageDefinition,
  command: readonly string[],
  args: readonly string[],
): readonly string[] | undefined {
  const isOwn = (word: string): boolean =>
    image.executables.some((name) => name === word || nameOf(name) === nameOf(word));
  const words = [...command, ...args];
  const start = words.findIndex((word) => !isOwn(word));
  const options = start < 0 ? [] : words.slice(start);
  const [first = '-'] = options;
  if (options.some((word) => /^(?:--version|--help|-[vV])$/.test(word))) return undefined;
  if (start === 0 && (command.length > 0 || image.args === 'command')) return undefined;
  // A start script runs its first argument as a command.
  const hasScript = image.executables.some((name) => name.includes('entrypoint')) && usesEntrypoint(command);
  const followsProgram = words.slice(0, start).some((word) => !word.includes('entrypoint'));
  const isCommand = !/^-|\.conf$/.test(first) && !Object.hasOwn(image.lacks ?? {}, first);
  return isCommand && !followsProgram && (hasScript || /^(?:ba)?sh$/.test(nameOf(first))) ? undefined : options;
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
