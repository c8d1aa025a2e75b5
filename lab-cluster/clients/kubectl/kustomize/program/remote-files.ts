// The remote bases and files of one build. They stay in memory, and appear as folders beside the files of the process.
// Simplified: origin annotations name these folders, not the repository.
import type { Task } from '../../../../base/sim/sim.ts';
import { toByteArray } from '../../../../base/text/byte-text.ts';
import { sourceText } from '../../../../base/text/file-text.ts';
import type { ArchivedFile, FolderArchive } from '../../../../unix/archive/folder-archive.ts';
import { downloadRepository, type GitHubAddress, parseGitHubAddress } from '../../../../unix/archive/github-archive.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import { download } from '../../../../unix/download.ts';
import { withDecodedBody } from '../../../../unix/http/decoded-body.ts';
import { withoutLogin } from '../../../../unix/http/url.ts';
import type { Bytes, Process } from '../../../../unix/program.ts';
import type { SourceFiles } from '../../../rendering/rendering.ts';
import type { RemotePlace } from '../context.ts';
import { pathIn } from '../reading/folder.ts';

type Finder = (place: string) => string | undefined;
/** Loads the manifests that the simulated internet has. */
export type StandIns = () => { readonly find: Finder; readonly findOverlay: Finder };

const ROOT = '/tmp/kustomize-remote';
const MAX_ADDRESSES = 100;
const MAX_HELD_MB = 512;
const MAX_LINKS = 40;
const GITHUB_FILE = /^(?:raw|releases\/(?:latest\/)?download)\/|\.(?:ya?ml|json)$/;
const OTHER_REPOSITORY = /^(?!https?:)|\.git(?:[/?]|$)|\/_git\/|^https?:\/\/[^?]*\/\/|(?<!\/raw|\.ya?ml)\?ref=/;

export class RemoteFiles {
  readonly #process: Process;
  readonly #standIns: StandIns;
  /** By address. Undefined until it is fetched. */
  readonly #places = new Map<string, RemotePlace | undefined>();
  /** The folder of each repository, by its name and ref. */
  readonly #repositories = new Map<string, string>();
  readonly #entries = new Map<string, ArchivedFile>();
  readonly #names = new Map<string, string[]>();
  #count = 0;
  #heldBytes = 0;

  constructor(process: Process, standIns: StandIns) {
    this.#process = process;
    this.#standIns = standIns;
  }

  /** Notes a new address for `fetchMissing`. */
  placeOf(address: string): RemotePlace | undefined {
    if (!this.#places.has(address)) this.#places.set(address, undefined);
    return this.#places.get(address);
  }

  get missing(): readonly string[] {
    return [...this.#places.keys()].filter((address) => this.#places.get(address) === undefined);
  }

  /** Returns the first problem. */
  *fetchMissing(): Task<string | undefined> {
    if (this.#places.size > MAX_ADDRESSES)
      return `the build names more than ${MAX_ADDRESSES} URLs, which is the limit of this kustomize`;
    for (const address of this.missing) {
      const place = yield* this.#fetch(address);
      if (typeof place === 'string') return `cannot read '${withoutLogin(address)}': ${place}`;
      if (this.#heldBytes > MAX_HELD_MB * 2 ** 20)
        return `the build downloads more than ${MAX_HELD_MB} MB, which is the limit of this kustomize`;
      this.#places.set(address, place);
    }
    return undefined;
  }

  beside(local: SourceFiles): SourceFiles {
    const isRemote = (path: string): boolean => path.startsWith(`${ROOT}/`);
    const read = <T>(path: string, convert: (bytes: Bytes) => T): T | undefined => {
      const entry = this.#entries.get(this.#realPath(path) ?? '');
      return entry?.type === 'file' ? convert(entry.content) : undefined;
    };
    return {
      text: (path) => (isRemote(path) ? read(path, sourceText) : local.text(path)),
      bytes: (path) => (isRemote(path) ? read(path, toByteArray) : local.bytes(path)),
      names: (path) => (isRemote(path) ? this.#names.get(this.#realPath(path) ?? '') : local.names(path)),
      realPath: (path) => (isRemote(path) ? this.#realPath(path) : local.realPath?.(path)),
    };
  }

  /** A text says why it failed. */
  *#fetch(url: string): Task<RemotePlace | string> {
    const standIn = /^https?:/.test(url) ? this.#standIns().find(url) : undefined;
    if (standIn !== undefined) return this.#addFile(toBytes(standIn));
    const address = parseGitHubAddress(url);
    if (address !== undefined && !(/^https?:/.test(url) && GITHUB_FILE.test(address.path)))
      return yield* this.#fetchFolder(address);
    if (OTHER_REPOSITORY.test(url))
      return 'repositories outside github.com are not simulated. Clone it outside kubelab, and name that folder.';
    const response = withDecodedBody(yield* download(this.#process, { url }));
    if (!response.ok) return response.sentence;
    return response.status === 200
      ? this.#addFile(response.body)
      : `the server answered with status ${response.status}`;
  }

  *#fetchFolder(address: GitHubAddress): Task<RemotePlace | string> {
    const { repository, ref, path } = address;
    if (path.split('/').includes('..')) return 'url path exits repo';
    const standIn = this.#standIns().findOverlay(`${repository}/${path}`);
    if (standIn !== undefined) {
      const root = this.#add(
        new Map([file('kustomization.yaml', 'resources: [all.yaml]'), file('all.yaml', toBytes(standIn))]),
      );
      return { root, path: root };
    }
    const key = `${repository} ${ref}`;
    let root = this.#repositories.get(key);
    if (root === undefined) {
      const archive = yield* downloadRepository(this.#process, address);
      if (!archive.ok) return archive.sentence;
      root = this.#add(archive.entries);
      this.#repositories.set(key, root);
    }
    const folder = pathIn(root, path);
    return this.#names.has(this.#realPath(folder) ?? '')
      ? { root, path: folder }
      : `the repository has no folder '${path}'`;
  }

  #addFile(content: Bytes): RemotePlace {
    const root = this.#add(new Map([file('download', content)]));
    return { root, path: `${root}/download` };
  }

  #add(entries: FolderArchive['entries']): string {
    const root = `${ROOT}/${++this.#count}`;
    for (const [name, entry] of [['', { type: 'folder' }] as const, ...entries]) {
      const path = pathIn(root, toText(name));
      this.#entries.set(path, entry);
      this.#names.get(pathIn(path, '..'))?.push(path.slice(path.lastIndexOf('/') + 1));
      if (entry.type === 'folder') this.#names.set(path, []);
      if (entry.type === 'file') this.#heldBytes += entry.content.length;
    }
    return root;
  }

  #realPath(path: string): string | undefined {
    const steps = path.slice(ROOT.length + 1).split('/');
    let real = ROOT;
    for (let step = steps.shift(), links = 0; step !== undefined; step = steps.shift()) {
      const next = pathIn(real, step);
      const entry = this.#entries.get(next);
      if (entry === undefined || (entry.type === 'link' && ++links > MAX_LINKS)) return undefined;
      if (entry.type === 'link') steps.unshift(...toText(entry.target).split('/'));
      else real = next;
    }
    return real;
  }
}

function file(name: Bytes, content: Bytes): readonly [Bytes, ArchivedFile] {
  return [name, { type: 'file', content, isExecutable: false }];
}
