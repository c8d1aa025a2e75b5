// What the processes of a container begin with: its writable layer, volumes, user, folder and variables.
// Models containerd's internal/cri/server/container_create.go, and what runc adds.
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { Bytes, Credentials } from '../../../unix/program.ts';
import type { MountRequest } from '../../../unix/system/mount-table.ts';
import { Accounts } from '../../../unix/tools/shared/accounts.ts';
import { baseCommands } from '../images/base-commands.ts';
import { cleanPath } from '../images/conditions/start-paths.ts';
import type { ImageDefinition } from '../images/image-definition.ts';
import { imageVariable } from '../images/versions.ts';
import { makeFolders } from '../make-folders.ts';
import { FilledVolume, hasHostFiles, hostFiles, podVolumes } from '../pod-volumes.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Now, Sim } from '../../../base/sim/sim.ts';
import type { ContainerConfig, CriMount, CriSandbox } from './cri.ts';
import { etcFiles } from './etc-files.ts';
import {
  DEFAULT_PATH,
  expectPrograms,
  imageFiles,
  COMPUTED_PROGRAM,
  possibleCommands,
  putFile,
  putProgram,
  putReleaseFiles,
  TERMINATION_MESSAGE_PATH,
  UNKNOWN_PROGRAM,
} from './image-files.ts';
import { showProfiles } from './isolation/app-armor.ts';
import { nodeSettingsMount } from './isolation/kernel-settings.ts';
import { namedCommands } from './named-commands.ts';
import { expectCopiedFiles } from './named-files.ts';
import { installNodeSystem } from './node-system.ts';
import { logMounts } from '../log-files.ts';

export interface Setup {
  readonly sim: { readonly machine: Machine; readonly clock: Now } & Pick<Sim, 'surroundings'>;
  readonly image: ImageDefinition;
  readonly config: ContainerConfig;
  readonly sandbox: CriSandbox;
  /** Present if the entry point is computed. */
  readonly computed?: unknown;
}

/** The file of a computed entry point, whose real path is unknown. */
export const COMPUTED_ENTRY = '/usr/local/bin/entrypoint';

/** The container's own layer on top of its image. */
export function ownLayer(setup: Setup): Volume {
  const { image, config, sandbox, sim } = setup;
  const volume = new Volume({ base: imageFiles(image) });
  const folder = folderOf(setup);
  const files = filesOf(volume, { nowS: sim.clock.calendar.dateUs(sim.clock.nowUs) / 1_000_000 });
  makeFolders(files, folder);
  // An image usually gives its user the folder in which it works.
  if (config.assumedUid !== undefined && folder !== '/') files.changeMode(folder, 0o777);
  if (image.built === undefined) putReleaseFiles(volume, image, config.image);
  for (const [path, content] of etcFiles(sandbox)) {
    files.writeFile(path, toBytes(content));
    files.changeMode(path, 0o644);
  }
  const { terminationMessagePath = TERMINATION_MESSAGE_PATH } = config;
  if (terminationMessagePath !== TERMINATION_MESSAGE_PATH) putFile(volume, toBytes(terminationMessagePath), '', 0o666);
  if (setup.computed !== undefined) putProgram(volume, COMPUTED_ENTRY, COMPUTED_PROGRAM);
  const words = [...config.command, ...config.args];
  if (Object.keys(image.files).some((path) => path.startsWith('/usr/lib/jvm/')))
    expectPrograms(volume, ['java'], namedCommands(words).includes('java') ? UNKNOWN_PROGRAM : 'absent', folder);
  const [server = ''] = image.server ?? [];
  // The image's own folder comes first in PATH, so its server hides a command of BusyBox with the same name.
  if (image.contents !== 'debian' && baseCommands.busybox.has(server)) putProgram(volume, server, server);
  if (image.contents !== 'any') return volume;
  // Nothing is known of the image's own programs and files, except that it has those which the pod's command names.
  expectPrograms(volume, possibleCommands(image, namedCommands(words)), UNKNOWN_PROGRAM, folder);
  expectCopiedFiles(volume, words);
  return volume;
}

export function mountsOf(setup: Setup): readonly MountRequest[] {
  const { mounts } = setup.config;
  const unmounted = (setup.image.volumes ?? []).filter(
    (path) => !mounts.some((mount) => cleanPath(mount.path) === path),
  );
  return [...mounts.flatMap((mount) => mountRequest(setup, mount)), ...unmounted.map(imageVolume)];
}

/** Models generateVolumeMounts of containerd. Simplified: the folder starts empty, and every user may write to it. */
function imageVolume(path: string): MountRequest {
  const volume = new Volume();
  filesOf(volume, { nowS: 0 }).changeMode('/', 0o777);
  return { path: toBytes(path), volume, source: '/dev/vda1', type: 'ext4' };
}

/** Empty if the pod has no such volume. */
export function mountRequest({ sim, sandbox, config }: Setup, mount: CriMount): readonly MountRequest[] {
  const { volume: name, path, subPath = '', isReadOnly = false } = mount;
  const found = podVolumes(sim.machine).get(`${sandbox.config.podUid}/${name}`);
  if (found === undefined) return [];
  const { volume, source, type } = found instanceof FilledVolume ? found.seenBy(mount) : found;
  const inside = [found.path, toBytes(subPath)].filter((part) => part !== '').join('/');
  const request = {
    path: toBytes(path),
    volume,
    subPath: inside,
    isReadOnly: isReadOnly || found.isReadOnly,
    source,
    type,
  };
  if (/^\/*$/.test(inside) && hasHostFiles(sim.machine) && volume === hostFiles(sim.machine)) {
    installNodeSystem(volume);
    showProfiles(sim.machine);
    return [request, ...logMounts(sim, request.path), nodeSettingsMount(sim, sandbox, config, request.path)];
  }
  return [request];
}

const accountsOfImages = new WeakMap<ImageDefinition, Accounts>();

function accountsOf(image: ImageDefinition): Accounts {
  const known = accountsOfImages.get(image) ?? new Accounts(filesOf(imageFiles(image), { nowS: 0 }));
  accountsOfImages.set(image, known);
  return known;
}

/** The image's /etc/passwd and /etc/group say which groups a user has, unless the pod does. */
export function userOf({ config: { user, assumedUid = 0 }, image }: Pick<Setup, 'config' | 'image'>): Credentials {
  const accounts = accountsOf(image);
  const uid = user?.uid ?? image.user?.uid ?? assumedUid;
  const account = accounts.users.find((each) => each.uid === uid);
  const gid = user?.gid ?? (user?.uid === undefined ? image.user?.gid : undefined) ?? account?.gid ?? 0;
  const joined = accounts.groups.filter(({ members }) => account !== undefined && members.includes(account.name));
  const ofImage = user?.isOnlyInTheseGroups === true ? [] : joined.map((group) => group.gid);
  const groups = [...new Set([gid, ...ofImage, ...(user?.groups ?? [])])];
  return { uid, gid, groups: groups.sort((left, right) => left - right) };
}

export function folderOf({ config, image }: Setup): Bytes {
  return toBytes(config.workingDir ?? image.workingDir ?? '/');
}

/** The variables of a command that a client runs on a terminal. runc adds HOME last. */
export function withTerminal(environment: ReadonlyMap<Bytes, Bytes>): ReadonlyMap<Bytes, Bytes> {
  const variables = new Map(environment);
  variables.delete('HOME');
  return variables.set('TERM', 'xterm').set('HOME', environment.get('HOME') ?? '/');
}

/** In the order in which containerd and runc set the variables. */
export function environmentOf({ config, image, sandbox }: Setup, uid: number): ReadonlyMap<Bytes, Bytes> {
  const variables = new Map([['PATH', DEFAULT_PATH]]);
  if (config.tty) variables.set('TERM', 'xterm');
  variables.set('HOSTNAME', sandbox.config.hostname);
  for (const name of Object.keys(image.env)) variables.set(name, imageVariable(image, config.image, name) ?? '');
  for (const { name, value } of config.env) variables.set(name, value);
  if (!variables.has('HOME')) variables.set('HOME', uid === 0 ? '/root' : '/');
  return new Map([...variables].map(([name, value]) => [toBytes(name), toBytes(value)]));
}
