// Stands in for the commands of a RUN step that the simulation does not have: compilers, package managers and
// downloads. It rejects what the real command surely rejects, and otherwise notes where the command may have left
// files.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { parsed } from '../../../components/node/images/built/image-registry.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { makeFolders } from '../../../components/node/make-folders.ts';
import { UNKNOWN_PROGRAM } from '../../../components/node/runtime/image-files.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { programFile } from '../../../unix/system/executable.ts';

/**
 * `what` names the command without its arguments, which may be secret. `printsData`: a later command of the step may
 * read its output.
 */
export type Assume = (what: string, places: readonly string[], more?: { readonly printsData: boolean }) => void;

/** Where installers put their files. */
export const SYSTEM_PLACES =
  '/bin /etc /lib /opt /root/.local /sbin /usr/bin /usr/games /usr/include /usr/lib /usr/local /usr/sbin /usr/share /var'.split(
    ' ',
  );

const PIP_COMMANDS =
  /^(?:install|download|uninstall|freeze|inspect|list|show|check|config|search|cache|index|wheel|hash|lock|debug|help)$/;
const GO_COMMANDS =
  /^(?:bug|build|clean|doc|env|fix|fmt|generate|get|help|install|list|mod|run|telemetry|test|tool|version|vet|work)$/;
const COMPILERS = /^(?:go|gcc|g\+\+|cc|c\+\+|clang|rustc)$/;
const WITH_SUBCOMMANDS =
  /^(?:pip[\d.]*|npm|yarn|pnpm|go|cargo|mvnw?|gradlew?|dotnet|git|bundle|composer|poetry|uv|gem)$/;

interface Invocation {
  readonly process: Process;
  readonly name: string;
  readonly words: readonly string[];
  /** The words that are no options. */
  readonly operands: readonly string[];
}

export function* assumeCommand(process: Process, assume: Assume): Task<number> {
  const all = process.argv.map(toText);
  const [first = '', ...words] = /python[\d.]*$/.test(all[0] ?? '') && all[1] === '-m' ? all.slice(2) : all;
  const call = {
    process,
    name: first.replace(/^.*\//, ''),
    words,
    operands: words.filter((word) => !word.startsWith('-')),
  };
  const [message, code = 1] = refusalOf(call) ?? [];
  if (message !== undefined) {
    yield* process.complain(toBytes(`${message}\n`));
    return code;
  }
  const { name, operands } = call;
  if (hasNothingToInstall(call)) return 0;
  const subcommand = WITH_SUBCOMMANDS.test(name) ? operands.slice(0, operands[0] === 'run' ? 2 : 1) : [];
  const what = [name, ...subcommand.filter((word) => /^[a-z][\w:-]{0,20}$/.test(word))].join(' ');
  const output = outputOf(call);
  if (output === undefined) assume(what, placesOf(call), { printsData: !WITH_SUBCOMMANDS.test(name) });
  else {
    const path = toBytes(output);
    if (name === 'go') makeFolders(process.files, path.slice(0, path.lastIndexOf('/')));
    process.files.writeFile(path, programFile(UNKNOWN_PROGRAM));
    process.files.changeMode(path, COMPILERS.test(name) ? 0o755 : 0o644);
    assume(what, [output], { printsData: !COMPILERS.test(name) });
  }
  return 0;
}

/** `npm install` for a package without dependencies and without scripts that an installation runs. */
function hasNothingToInstall({ process, name, operands }: Invocation): boolean {
  const manifest = process.files.readFile('package.json');
  if (name !== 'npm' || !/^(?:install|i|ci)$/.test(operands.join(' ')) || !manifest.ok) return false;
  return !/ependencies"\s*:\s*\{\s*"|"(?:(?:pre|post)?install|prepare|workspaces)"\s*:/.test(manifest.value);
}

/** The absolute paths in a command line. */
export function pathsIn(text: string): readonly string[] {
  return [...text.matchAll(/(?:^|[\s="'>])(\/[\w.+-]+(?:\/[\w.+-]+)*)/g)]
    .map(([, path = '']) => cleanPath(path))
    .filter((path) => !path.startsWith('/dev/'));
}

function absolute({ folder }: Process, path: string): string {
  return cleanPath(path.startsWith('/') ? path : `${toText(folder)}/${path}`);
}

function valueOf(words: readonly string[], option: RegExp): string | undefined {
  const at = words.findIndex((word) => option.test(word));
  return at < 0 ? undefined : words[at + 1];
}

/** The one file that the command writes, if its command line names it. */
function outputOf({ process, name, words }: Invocation): string | undefined {
  const option = COMPILERS.test(name)
    ? /^-o$/
    : name === 'curl'
      ? /^(?:-\w*o|--output)$/
      : name === 'wget'
        ? /^-\w*O$/
        : undefined;
  const path = option && valueOf(words, option);
  if (path === undefined || /^-$|\/$|^\/dev\//.test(path) || process.files.list(toBytes(path)).ok) return undefined;
  return absolute(process, path);
}

function placesOf({ process, name, words, operands: [action = 'install', next] }: Invocation): readonly string[] {
  const named = pathsIn(words.join(' '));
  const home = toText(process.environment.get('HOME') ?? '/root');
  const onPath = toText(process.environment.get('PATH') ?? '')
    .split(':')
    .filter((folder) => folder.startsWith('/'));
  const installed = [...SYSTEM_PLACES, ...onPath, ...named, `${home}/.local`, `${home}/.cache`, `${home}/.npm`];
  if (name === 'venv') return [absolute(process, action)];
  if (name === 'go' && action === 'mod' && next === 'download') return ['/go/pkg'];
  if (name.startsWith('pip') && action === 'install') {
    const target = valueOf(words, /^(?:-t|--target|--prefix|--root)$/);
    return target === undefined ? installed : [absolute(process, target)];
  }
  if (/^(?:npm|yarn|pnpm)$/.test(name) && /^(?:install|i|ci|add|cache|config|prune)$/.test(action)) {
    const own = ['node_modules', 'package-lock.json', 'yarn.lock'].map((path) => absolute(process, path));
    return words.some((word) => /^(?:-g|--global|global|--prefix.*)$/.test(word))
      ? [...own, ...installed]
      : [...own, `${home}/.npm`];
  }
  const above = words.filter((word) => word.startsWith('../')).map((word) => absolute(process, word));
  return [toText(process.folder), ...above, ...installed, home, '/go', '/tmp'];
}

type Refusal = readonly [message: string, code?: number];

/** `run-step.ts` forgives a missing file that an earlier assumed command may have created. */
function refusalOf({ process, name, words, operands }: Invocation): Refusal | undefined {
  const lacks = (path: string): boolean => !process.files.facts(toBytes(path)).ok;
  const [action = '', script = ''] = operands;
  const isFirst = words[0] === action;
  if (/^pip[\d.]*$/.test(name)) {
    if (isFirst && !PIP_COMMANDS.test(action)) return [`ERROR: unknown command "${action}"`];
    const file = valueOf(words, /^(?:-r|--requirement)$/);
    if (file !== undefined && !file.includes('://') && lacks(file))
      return [`ERROR: Could not open requirements file: [Errno 2] No such file or directory: '${file}'`];
  }
  if (name === 'go' && isFirst && !GO_COMMANDS.test(action))
    return [`go ${action}: unknown command\nRun 'go help' for usage.`, 2];
  const source = COMPILERS.test(name)
    ? operands.find((word) => /^[\w./-]+\.(?:go|c|cc|cpp|rs)$/.test(word) && lacks(word))
    : undefined;
  if (source !== undefined)
    return [
      name === 'go'
        ? `stat ${source}: no such file or directory`
        : `${name}: error: ${source}: No such file or directory`,
    ];
  if (name !== 'npm' || !isFirst || words.some((word) => /^(?:-g|--global|--prefix|-w|--workspace)/.test(word)))
    return undefined;
  return npmRefusal(process, action, script);
}

function npmRefusal(process: Process, action: string, script: string): Refusal | undefined {
  const folders = process.folder.split('/').map((_, at, names) => names.slice(0, names.length - at).join('/'));
  const read = (name: string): string | undefined =>
    folders.map((folder) => process.files.readFile(`${folder}/${name}`)).find((found) => found.ok)?.value;
  const manifest = read('package.json');
  if (
    action === 'ci' &&
    (read('package-lock.json') ?? read('npm-shrinkwrap.json')) === undefined &&
    !process.files.facts('node_modules').ok
  )
    return [
      'npm error code EUSAGE\nnpm error The `npm ci` command can only install with an existing package-lock.json',
    ];
  if (manifest === undefined && (action === 'run' || (/^(?:install|i)$/.test(action) && script === '')))
    return [
      `npm error code ENOENT\nnpm error enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${absolute(process, 'package.json')}'`,
      254,
    ];
  const content = parsed(toText(manifest ?? ''));
  if (action !== 'run' || script === '' || !isPlainObject(content) || process.argv.includes('--if-present'))
    return undefined;
  return isPlainObject(content['scripts']) && Object.hasOwn(content['scripts'], script)
    ? undefined
    : [`npm error Missing script: "${script}"`];
}
