// Finds the kustomizations among the files, and those at the top that have a file among their resources. Pure.
import { utf8Bytes } from '../../../base/text/utf8.ts';
import { grouped } from '../../application/surroundings.ts';
import { isMap, stringAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { resolved } from '../file-role.ts';
import { folderOf } from './folders.ts';
import { type Build, createBuilder } from './kustomization-build.ts';
import type { ManifestFile } from './written-document.ts';

export const KUSTOMIZATION = /\/(?:kustomization\.ya?ml|Kustomization)$/;

export interface KustomizationFile {
  /** Absolute paths of files and folders. */
  readonly resources: readonly string[];
  readonly components: readonly string[];
  /** The files with patches, replacements and the configurations of plugins. */
  readonly changes: readonly string[];
  readonly isComponent: boolean;
  readonly namespace: string | undefined;
}

const CHANGING = [
  'patches',
  'patchesJson6902',
  'patchesStrategicMerge',
  'replacements',
  'transformers',
  'generators',
  'configurations',
];

export class Kustomizations {
  readonly #files: ReadonlyMap<string, ManifestFile>;
  readonly #byFolder = new Map<string, KustomizationFile>();
  /** A file or folder → the folders of the kustomizations that name it. */
  readonly #users: ReadonlyMap<string, readonly string[]>;
  readonly #builds = new Map<string, Build>();
  #build: ((folder: string) => Build) | undefined;

  constructor(files: ReadonlyMap<string, ManifestFile>) {
    this.#files = files;
    for (const [path, file] of files)
      if (KUSTOMIZATION.test(path)) this.#byFolder.set(folderOf(path), kustomizationIn(path, file));
    this.#users = grouped([...this.#byFolder.keys()].sort(), (folder) => {
      const { resources = [], components = [] } = this.#byFolder.get(folder) ?? {};
      return [...resources, ...components];
    });
  }

  /** At most `limit` results of the kustomizations that have the file, and are the base of no other. */
  buildsWith(file: string, limit: number): readonly Build[] {
    const reached = new Set(this.#users.get(file));
    const tops: string[] = [];
    for (const folder of reached) {
      const users = this.#users.get(folder) ?? [];
      if (users.length === 0 && tops.push(folder) === limit) break;
      for (const user of users.slice(0, limit)) reached.add(user);
    }
    return tops.map((folder) => this.buildOf(folder));
  }

  buildOf(folder: string): Build {
    const build = this.#builds.get(folder) ?? (this.#build ??= createBuilder(this.#files))(folder);
    this.#builds.set(folder, build);
    return build;
  }

  /** By folder. */
  get all(): ReadonlyMap<string, KustomizationFile> {
    return this.#byFolder;
  }

  has(folder: string): boolean {
    return this.#byFolder.has(folder);
  }

  /** The folders of the kustomizations that are neither a base of another one nor a component. */
  tops(): readonly string[] {
    return [...this.#byFolder].flatMap(([folder, { isComponent }]) =>
      isComponent || this.#users.has(folder) ? [] : [folder],
    );
  }

  /** The resources and patches of a kustomization and of its bases. `absent` has those that are not among the files. */
  partsOf(top: string): {
    readonly files: readonly string[];
    readonly absent: readonly { folder: string; path: string }[];
  } {
    const files = new Set<string>();
    const absent: { folder: string; path: string }[] = [];
    const folders = new Set([top]);
    for (const folder of folders) {
      const file = this.#byFolder.get(folder);
      for (const path of file === undefined ? [] : [...file.resources, ...file.components, ...file.changes]) {
        if (this.#byFolder.has(path)) folders.add(path);
        else if (this.#files.has(path)) files.add(path);
        else absent.push({ folder, path });
      }
    }
    return { files: [...files], absent };
  }
}

const known = new WeakMap<ManifestFile, KustomizationFile>();

function kustomizationIn(path: string, file: ManifestFile): KustomizationFile {
  const before = known.get(file);
  if (before !== undefined) return before;
  const read = readDocument(file.text);
  const value = read.ok && isMap(read.value) ? read.value : {};
  const pathOf = (entry: string): string => resolved(`${folderOf(path)}/${inStyleOf(path, entry.replace(/\/+$/, ''))}`);
  const paths = (field: string): readonly string[] => {
    const entries: unknown = value[field];
    const named = (Array.isArray(entries) ? entries : []).map((entry: unknown) => stringAt(entry, 'path') ?? entry);
    return named.flatMap((entry) => (typeof entry === 'string' && !entry.includes('\n') ? [pathOf(entry)] : []));
  };
  const kustomization = {
    resources: [...paths('resources'), ...paths('bases')],
    components: paths('components'),
    // A component is only a part of other kustomizations.
    isComponent: value['kind'] === 'Component',
    namespace: stringAt(value, 'namespace'),
    changes: CHANGING.flatMap(paths),
  };
  known.set(file, kustomization);
  return kustomization;
}

/** In a URI, VS Code escapes all characters but a few. */
function inStyleOf(path: string, entry: string): string {
  if (!/^[\w+.-]{2,}:/.test(path)) return entry;
  const escaped = (character: string): string =>
    utf8Bytes(character)
      .map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`)
      .join('');
  return entry.replaceAll(/[^\w.~/-]/gu, escaped);
}
