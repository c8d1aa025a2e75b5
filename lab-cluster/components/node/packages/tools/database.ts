// The packages of a node as its files list them, and how one is installed or removed.
import { RELEASES } from '../../../../api/shared/releases/release.ts';
import type { Machine } from '../../../../base/sim/machine.ts';
import type { Files } from '../../../../unix/files/files.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { programFile } from '../../../../unix/system/executable.ts';
import { installedContent, installedFiles } from '../../installed-files.ts';
import { makeFolders } from '../../make-folders.ts';
import { isNewer, type Package, RELEASE_PROGRAMS } from '../catalogue.ts';
import { indexFileOf, type PackageState, repositoryOf, STATUS_FILE, statusText } from '../installed-packages.ts';
import { versionedProgram } from '../installed-version.ts';

const UNITS = '/usr/lib/systemd/system';

/** The files of packages that a new machine may lack. */
const OTHER_FILES: Readonly<Record<string, Readonly<Record<string, Bytes>>>> = {
  'etcd-client': { '/usr/bin/etcdctl': programFile('etcdctl'), '/usr/bin/etcdutl': programFile('etcdutl') },
  'cri-dockerd': {
    '/usr/bin/cri-dockerd': `#!/bin/sh
echo 'kubelab: this cri-dockerd is not simulated, and serves no kubelet. For that, start a cluster with the runtime docker.' >&2
[ "$1" = --version ] || exec sleep infinity
`,
    [`${UNITS}/cri-docker.service`]: `[Unit]
Description=CRI Interface for Docker Application Container Engine

[Service]
ExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd://
Restart=always

[Install]
WantedBy=multi-user.target
`,
  },
};

export class Database {
  readonly #files: Files;
  readonly #machine: Machine;
  readonly #states = new Map<string, PackageState>();

  constructor(files: Files, machine: Machine) {
    this.#files = files;
    this.#machine = machine;
    for (const stanza of this.#read(STATUS_FILE).split('\n\n')) {
      const [name, version] = [fieldOf(stanza, 'Package'), fieldOf(stanza, 'Version')];
      if (name !== '') this.#states.set(name, { name, version, isHeld: fieldOf(stanza, 'Status').startsWith('hold') });
    }
  }

  get installed(): readonly PackageState[] {
    return [...this.#states.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
  }

  stateOf(name: string): PackageState | undefined {
    return this.#states.get(name);
  }

  /** The versions that apt can download, newest first. */
  offered(found: Package): readonly string[] {
    return found.versions.filter((version) => this.sourceOf(found, version) !== undefined);
  }

  /** The repository that had the version at the last update. */
  sourceOf({ name, versionsIn }: Package, version: string): Bytes | undefined {
    if (versionsIn === undefined) return 'Debian bookworm/main amd64 Packages';
    const release = RELEASES.find((each) => {
      const index = versionsIn(each.table).includes(version) ? this.#read(indexFileOf(each)) : '';
      return RELEASE_PROGRAMS.includes(name) ? index.split('\n').includes(version) : index !== '';
    });
    return release && `${repositoryOf(release)}  Packages`;
  }

  /** The version that apt would install. It does not go back by itself. */
  candidate(found: Package): string | undefined {
    const [newest] = this.offered(found);
    const installed = this.stateOf(found.name)?.version;
    return newest === undefined || (installed !== undefined && isNewer(installed, newest)) ? installed : newest;
  }

  hold(name: string, { isHeld }: { readonly isHeld: boolean }): void {
    const state = this.#states.get(name);
    if (state !== undefined) this.#states.set(name, { ...state, isHeld });
    this.#save();
  }

  /** It keeps the files in /etc, and restarts no service. */
  install(found: Package, version: string): void {
    for (const [path, content] of this.filesOf(found, version)) {
      if (path.startsWith('/etc/') && this.#files.facts(path).ok) continue;
      makeFolders(this.#files, path.slice(0, path.lastIndexOf('/')));
      this.#files.writeFile(path, content);
      this.#files.changeMode(path, path.includes('/bin/') ? 0o755 : 0o644);
    }
    this.#states.set(found.name, { name: found.name, version, isHeld: false });
    this.#save();
  }

  remove(found: Package, { purges }: { readonly purges: boolean }): void {
    for (const path of this.filesOf(found, '').keys())
      if (purges || !path.startsWith('/etc/')) this.#files.remove(path);
    this.#states.delete(found.name);
    this.#save();
  }

  filesOf({ name, paths }: Package, version: string): ReadonlyMap<string, Bytes> {
    const files = new Map(Object.entries(OTHER_FILES[name] ?? {}));
    for (const path of installedFiles(this.#machine).keys()) {
      const content = paths.test(path) ? installedContent(this.#machine, path) : undefined;
      if (content !== undefined) files.set(path, content);
    }
    const program = name === 'cri-tools' ? 'crictl' : RELEASE_PROGRAMS.find((each) => each === name);
    if (program !== undefined)
      files.set(`/usr/bin/${program}`, versionedProgram(this.#machine, program, `v${version.split('-')[0]}`));
    return files;
  }

  #read(path: string): Bytes {
    const read = this.#files.readFile(path);
    return read.ok ? read.value : '';
  }

  #save(): void {
    this.#files.writeFile(STATUS_FILE, statusText(this.installed));
  }
}

export function fieldOf(stanza: Bytes, name: string): Bytes {
  return new RegExp(`^${name}: (.*)$`, 'm').exec(stanza)?.[1] ?? '';
}

/** Whether a text fits a pattern with `*`. It takes time in proportion to their lengths. */
export function fits(text: string, pattern: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined) return text === pattern;
  let at = text.startsWith(first) ? first.length : -1;
  for (const part of parts) at = at < 0 || !text.includes(part, at) ? -1 : text.indexOf(part, at) + part.length;
  return at >= 0 && text.slice(at).endsWith(last);
}
