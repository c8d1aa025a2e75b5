// One volume mount of a container as its user finds it, before the container has processes. The volume is opened at the
// first question.
import { slot } from '../../../../base/sim/machine.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import type { Files } from '../../../../unix/files/files.ts';
import { ProcessFiles } from '../../../../unix/files/process-files.ts';
import { Volume } from '../../../../unix/files/volume.ts';
import type { Credentials } from '../../../../unix/program.ts';
import { MountTable } from '../../../../unix/system/mount-table.ts';
import type { DataFacts, MountFacts } from '../../images/conditions/condition-types.ts';
import { cleanPath } from '../../images/conditions/start-paths.ts';
import { podVolumes } from '../../pod-volumes.ts';
import { mountRequest, type Setup, userOf } from '../container-setup.ts';
import type { CriMount } from '../cri.ts';
import { isSetUp, namesIn, readFirstStart } from './data-folder.ts';

export interface StartingContainer extends Setup {
  readonly id: string;
  /** Whether another container of the machine still runs. */
  readonly isAlive: (id: string) => boolean;
}

const ROOT: Credentials = { uid: 0, gid: 0, groups: [] };

export class MountedVolume implements MountFacts {
  readonly path: string;
  readonly #container: StartingContainer;
  readonly #mount: CriMount;
  #table: MountTable | undefined;

  constructor(container: StartingContainer, mount: CriMount) {
    this.path = cleanPath(mount.path);
    this.#container = container;
    this.#mount = mount;
  }

  get asRoot(): Files {
    return this.#filesOf(ROOT);
  }

  get asUser(): Files {
    return this.#filesOf(userOf(this.#container));
  }

  isReadOnly(): boolean {
    return this.#mount.isReadOnly === true || this.#mount.image !== undefined || this.#isFilledByKubelet;
  }

  get #isFilledByKubelet(): boolean {
    const { sim, sandbox } = this.#container;
    const found = podVolumes(sim.machine).get(`${sandbox.config.podUid}/${this.#mount.volume}`);
    return found?.isReadOnly === true && found.hasUnknownFiles !== true;
  }

  isDenied(path: string): boolean {
    if (userOf(this.#container).uid === 0) return false;
    let nearest = path;
    while (nearest.length > this.path.length && this.exists(nearest) !== true)
      nearest = nearest.slice(0, nearest.lastIndexOf('/'));
    return !this.asUser.mayAccess(toBytes(nearest), 'write');
  }

  isForeign(path: string): boolean {
    const facts = this.asRoot.facts(toBytes(path));
    return facts.ok && facts.value.uid !== userOf(this.#container).uid;
  }

  isShared(path: string): boolean {
    const facts = this.asRoot.facts(toBytes(path));
    return facts.ok && (facts.value.mode & 0o077) !== 0;
  }

  /** An init container that is not simulated leaves out the files that it would write. */
  exists(path: string): boolean | undefined {
    return this.asRoot.facts(toBytes(path)).ok || (this.#isFilledByKubelet ? false : undefined);
  }

  read(path: string): string | undefined {
    const content = this.asRoot.readFile(toBytes(path));
    return content.ok ? toText(content.value) : this.#isFilledByKubelet ? '' : undefined;
  }

  filePaths(): readonly string[] {
    return this.#isFilledByKubelet
      ? [this.path, ...namesIn(this.asRoot, this.path).map((name) => `${this.path}/${name}`)]
      : [];
  }

  dataAt(path: string): DataFacts {
    const files = this.asRoot;
    const { id, isAlive } = this.#container;
    const [holders, key] = this.#lockOf(path);
    const holder = holders?.get(key);
    const isLocked = holder !== undefined && holder !== id && isAlive(holder);
    const version = readFirstStart(files, path)?.version;
    return { isNew: !isSetUp(files, path), isLocked, names: namesIn(files, path), hasNames: true, version };
  }

  /** The lock lasts while the container runs. Simplified: servers on other machines do not see it. */
  lock(path: string): void {
    const [holders, key] = this.#lockOf(path);
    holders?.set(key, this.#container.id);
  }

  /** The ids of containers by the inodes of their folders, and the inode of this folder. */
  #lockOf(path: string): readonly [Map<number, string> | undefined, number] {
    const facts = this.asRoot.facts(toBytes(path));
    const volume = this.#table?.mounts[1]?.volume;
    if (!facts.ok || volume === undefined) return [undefined, 0];
    const locks = slot(
      this.#container.sim.machine.kernel,
      'dataLocks',
      () => new WeakMap<Volume, Map<number, string>>(),
    );
    const holders = locks.get(volume) ?? new Map<number, string>();
    locks.set(volume, holders);
    return [holders, facts.value.inode];
  }

  #filesOf(user: Credentials): Files {
    const { clock } = this.#container.sim;
    const nowS = clock.calendar.dateUs(clock.nowUs) / 1_000_000;
    this.#table ??= new MountTable(
      new Volume(),
      mountRequest(this.#container, { ...this.#mount, path: this.path }),
      nowS,
    );
    const { root, mounts } = this.#table;
    const host = { root, mounts, nowS, openDevice: () => ({ ok: false, error: 'ENOENT' }) as const };
    return new ProcessFiles(host, { ...user, pid: 0, folder: '/', umask: 0o022, descriptors: new Map() });
  }
}
