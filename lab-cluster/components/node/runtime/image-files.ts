// The files and programs of an image: those of its base system, and its own. All containers of an image share them.
import { toBytes } from '../../../unix/bytes.ts';
import { BUILT_AT_S, createBaseImage } from '../../../unix/files/base-image.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Bytes, Program, Toolkit } from '../../../unix/program.ts';
import { programFile } from '../../../unix/system/executable.ts';
import { programsOf } from '../../../unix/tool.ts';
import { baseAccounts } from '../images/base-accounts.ts';
import { baseCommands } from '../images/base-commands.ts';
import type { ImageContents, ImageDefinition } from '../images/image-definition.ts';
import { releaseFiles } from '../images/release-files.ts';
import { unpackEntries } from './image-layers.ts';
import { standInFor, standIns } from './stand-ins.ts';

/** The folders in which commands are found, unless the image or the pod says otherwise. */
export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** Every container has this file, unless its pod names another one. Simplified: upstream's kubelet mounts it. */
export const TERMINATION_MESSAGE_PATH = '/dev/termination-log';
/** A program whose name has no path stands here. */
const OWN_FOLDER = '/usr/local/bin';
/** What the program files of an image's own programs name. */
export const OWN_PROGRAM = 'image';
/** What the file of a computed entry point names. */
export const COMPUTED_PROGRAM = 'computed';
/** What those of an image's `tools` name that the lab does not have: they ask the image's server. */
export const CLIENT_PROGRAM = 'client';
/** The same for programs of which only the name is known. */
export const UNKNOWN_PROGRAM = 'unknown';

/** Starts the simulated server of an image, with the lines that it prints at its start. */
export const SERVER_ENTRY = '/usr/local/bin/start-server';

/** The folder of an image's `scriptTools`. */
export const SCRIPT_TOOLS = '/opt/kubelab';

/** Commands of a node that images have, too. */
export const ETCD_TOOLS = ['etcdctl', 'etcdutl'];

/** The program of each of an image's `tools` with this name. */
export const KUBECTL = 'kubectl';

/** The files of an image are as old as its base system. */
const BUILT = { nowS: BUILT_AT_S };

const bases = new Map<ImageContents, Volume>();
const images = new WeakMap<ImageDefinition, Volume>();

let common: ReadonlyMap<Bytes, Program> | undefined;

/** The programs that program files name, besides the images' own. */
export function commonPrograms(): ReadonlyMap<Bytes, Program> {
  if (common === undefined) {
    const { servers, tools } = loadPrograms();
    common = new Map([...programsOf([...tools, ...servers]), ...standIns]);
  }
  return common;
}

/** A frozen volume with the files of an image. */
export function imageFiles(image: ImageDefinition): Volume {
  let volume = images.get(image);
  if (volume === undefined && image.built !== undefined) {
    const { baseImage, base, layers } = image.built;
    volume = new Volume({ base: imageFiles(baseImage) });
    putReleaseFiles(volume, baseImage, base);
    for (const { entries } of layers) unpackEntries(volume, entries);
    images.set(image, volume.freeze());
  }
  if (volume === undefined) {
    volume = new Volume({ base: baseFiles(image.contents) });
    putServer(volume, image);
    expectPrograms(volume, image.executables, OWN_PROGRAM, '/');
    // An image that starts a shell has no server that its other programs could ask.
    const other = image.command === undefined ? CLIENT_PROGRAM : 'absent';
    for (const name of image.tools) {
      const file = name.slice(name.lastIndexOf('/') + 1);
      const standIn = file === KUBECTL ? KUBECTL : standInFor(name);
      const program = commonPrograms().has(file) || ETCD_TOOLS.includes(name) ? file : (standIn ?? other);
      if (image.server !== undefined && image.contents === 'any' && program === name) linkToBaseProgram(volume, name);
      putProgram(volume, name, program, '/', toolkitOf(image.contents));
    }
    for (const name of image.scriptTools ?? [])
      putProgram(volume, `${SCRIPT_TOOLS}/${name}`, name === KUBECTL || commonPrograms().has(name) ? name : 'absent');
    for (const [path, content] of Object.entries(image.files)) putOwnFile(volume, toBytes(path), toBytes(content));
    for (const name of Object.keys(image.lacks ?? {})) removeProgram(volume, name);
    for (const account of image.accounts) putAccount(volume, account);
    images.set(image, volume.freeze());
  }
  return volume;
}

/** Adds the files that name the distribution, which depends on the tag in `name`. */
export function putReleaseFiles(volume: Volume, image: ImageDefinition, name: string): void {
  const files = filesOf(volume, BUILT);
  for (const [path, content] of Object.entries(releaseFiles(image, name)))
    if (!files.facts(path).ok) putFile(volume, path, content, 0o644);
}

/**
 * A second copy of a server's client would still run after a user has removed the first, for example to break a probe.
 */
function linkToBaseProgram(volume: Volume, name: string): void {
  const files = filesOf(volume, BUILT);
  if (files.facts(`/usr/bin/${name}`).ok) files.symbolicLink(`/usr/bin/${name}`, `${OWN_FOLDER}/${name}`);
}

function removeProgram(volume: Volume, name: string): void {
  const files = filesOf(volume, BUILT);
  for (const folder of DEFAULT_PATH.split(':')) files.remove(toBytes(`${folder}/${name}`));
}

/** The names without those of commands that the image is known to lack. */
export function possibleCommands({ lacks = {} }: ImageDefinition, names: readonly string[]): readonly string[] {
  return names.filter((name) => !Object.hasOwn(lacks, name.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '')));
}

function putOwnFile(volume: Volume, path: Bytes, content: Bytes): void {
  if (!path.endsWith('/')) return putFile(volume, path, content, content.startsWith('#!') ? 0o755 : 0o644);
  const files = filesOf(volume, BUILT);
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1))
    files.makeFolder(path.slice(0, at), 0o755);
  files.changeMode(path.slice(0, -1), 0o777);
}

/** `nginx:101` */
function putAccount(volume: Volume, account: string): void {
  const [name = '', id = ''] = account.split(':');
  const files = filesOf(volume, BUILT);
  for (const [path, line] of [
    ['/etc/passwd', `${name}:x:${id}:${id}:${name}:/nonexistent:/bin/false`],
    ['/etc/group', `${name}:x:${id}:`],
  ] as const) {
    const old = files.readFile(path);
    files.writeFile(path, `${old.ok ? old.value : ''}${toBytes(line)}\n`);
  }
}

/** The program of a simulated server, with its configuration and pages. */
function putServer(volume: Volume, { server, executables, tools, conditions = [] }: ImageDefinition): void {
  if (server !== undefined || conditions.length > 0) putProgram(volume, SERVER_ENTRY, OWN_PROGRAM);
  const [program = ''] = server ?? [];
  const found = loadPrograms().servers.find(({ names }) => names.includes(program));
  // The program may also be a tool, such as stress.
  if (found === undefined) return expectPrograms(volume, commonPrograms().has(program) ? [program] : [], program, '/');
  const own = [...executables, ...tools].filter((path) => found.names.includes(path.replace(/^.*\//, '')));
  const folder = found.folder ?? OWN_FOLDER;
  for (const name of found.names) putProgram(volume, `${folder}/${name}`, found.names[0] ?? '');
  for (const name of own.filter((path) => path.includes('/'))) putProgram(volume, name, found.names[0] ?? '');
  for (const [path, content] of Object.entries(found.files ?? {})) putFile(volume, path, content, 0o644);
}

/** Adds a program file, unless its path is taken. `folder`: where a relative path begins. */
export function putProgram(volume: Volume, name: string, program: Bytes, folder = '/', toolkit?: Toolkit): void {
  const path = toBytes(
    name.startsWith('/') ? name : name.includes('/') ? `${folder}/${name}` : `${OWN_FOLDER}/${name}`,
  );
  if (!filesOf(volume, BUILT).facts(path).ok) putFile(volume, path, programFile(program, toolkit), 0o755);
}

/** Adds programs that an image must have. It keeps those that it already has in another folder. */
export function expectPrograms(volume: Volume, names: readonly string[], program: Bytes, folder: string): void {
  const files = filesOf(volume, BUILT);
  const isFound = (name: string): boolean =>
    DEFAULT_PATH.split(':').some((path) => files.facts(toBytes(`${path}/${name}`)).ok);
  for (const name of names) if (name.includes('/') || !isFound(name)) putProgram(volume, name, program, folder);
}

/** Writes a file, and makes the folders on its way. */
export function putFile(volume: Volume, path: Bytes, content: Bytes, mode: number): void {
  const files = filesOf(volume, BUILT);
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1))
    files.makeFolder(path.slice(0, at), 0o755);
  files.writeFile(path, content);
  files.changeMode(path, mode);
}

/** A frozen volume with the files of a base system. */
export function baseFiles(contents: ImageContents): Volume {
  let base = bases.get(contents);
  if (base === undefined) {
    base = createBase(contents);
    bases.set(contents, base);
  }
  return base;
}

/** Most images of unknown contents build on Debian. */
function toolkitOf(contents: ImageContents): Toolkit {
  return contents === 'busybox' ? 'busybox' : 'gnu';
}

/**
 * The usual files with the commands of a base system. The image `any` has all of them, because its commands are
 * unknown.
 */
function createBase(contents: ImageContents): Volume {
  const { busybox, debian } = baseCommands;
  const commands =
    contents === 'any'
      ? new Set([...busybox, ...debian])
      : contents === 'none'
        ? new Set<string>()
        : baseCommands[contents];
  const present = loadPrograms().tools.flatMap((tool) => {
    const names = contents === 'any' ? tool.names : tool.names.filter((name) => commands.has(name));
    return names.length === 0 ? [] : [{ ...tool, names }];
  });
  const volume = new Volume({ base: createBaseImage(present, toolkitOf(contents)) });
  putFile(volume, TERMINATION_MESSAGE_PATH, '', 0o666);
  if (contents !== 'none') {
    const files = filesOf(volume, BUILT);
    files.removeFolder('/var/run');
    files.symbolicLink('/run', '/var/run');
  }
  const { passwd, group } = baseAccounts[contents === 'busybox' ? contents : 'debian'];
  putFile(volume, '/etc/passwd', passwd, 0o644);
  putFile(volume, '/etc/group', group, 0o644);
  putFile(volume, '/etc/shadow', passwd.replaceAll(/^([^:]+):.*$/gm, '$1:*:20000:0:99999:7:::'), 0o640);
  for (const name of commands)
    if (!commonPrograms().has(name)) putProgram(volume, `/usr/bin/${name}`, standInFor(name) ?? 'absent');
  return volume.freeze();
}
