// Decides which of several files a name means, in a repository with several applications. It uses the folders and
// kustomizations by which the warnings group files. Pure.
import { grouped } from '../../application/surroundings.ts';
import { kindsWithPods } from '../../application/workload.ts';
import { type FileObjects, kindOf, nameOf, namespaceOf } from '../assist/known-objects.ts';
import { applicationFolderOf, commonFolderOf, folderOf } from '../warnings/folders.ts';
import { KUSTOMIZATION, Kustomizations } from '../warnings/kustomizations.ts';
import type { ManifestFile } from '../warnings/written-document.ts';
import { namesIn } from './object-names.ts';
import type { Doubt, Owner, Search } from './reference-types.ts';

/** What a reference means. With a doubt, it may mean any of the targets, or none. */
export interface Resolution<Target> {
  readonly targets: readonly Target[];
  readonly doubt?: Doubt;
}

interface InFile {
  readonly file: string;
}

/** `Kustomizations` reads each of these once. */
const manifestFiles = new WeakMap<FileObjects, ManifestFile>();

export class ApplicationScope {
  readonly #search: Search;
  readonly #kustomizations: Kustomizations;
  /** A file or folder → the folders of the kustomizations that name it. */
  readonly #users: ReadonlyMap<string, readonly string[]>;
  readonly #patches: ReadonlySet<string>;
  readonly #builds = new Map<string, ReadonlySet<string>>();
  readonly #folders = new Map<string, string>();
  readonly #joined = new Map<string, boolean>();

  constructor(search: Search) {
    this.#search = search;
    const files = [...search.files].flatMap(([file, content]) => {
      if (!KUSTOMIZATION.test(file)) return [];
      const known = manifestFiles.get(content) ?? { text: content.text, documents: () => [] };
      manifestFiles.set(content, known);
      return [[file, known] as const];
    });
    this.#kustomizations = new Kustomizations(new Map(files));
    const { all } = this.#kustomizations;
    this.#users = grouped(all.keys(), (folder) => {
      const { resources = [], components = [], changes = [] } = all.get(folder) ?? {};
      return [...resources, ...components, ...changes];
    });
    this.#patches = new Set([...all.values()].flatMap(({ changes }) => changes));
  }

  /** A patch has the name of an object that another file declares. */
  isPatch(file: string): boolean {
    return this.#patches.has(file);
  }

  /** Empty if nothing says which. The overlays of a base may each put it into another namespace. */
  namespacesOf({ file, object }: Pick<Owner, 'file' | 'object'>): readonly string[] {
    const chosen = [...this.#buildsOf(file)].flatMap((folder) => this.#kustomizations.all.get(folder)?.namespace ?? []);
    return chosen.length > 0 ? chosen : [namespaceOf(object) ?? []].flat();
  }

  /** `maybe`: one side names no namespace, so it depends on the command that applies it. */
  compareNamespaces(own: readonly string[], other: readonly string[]): 'same' | 'maybe' | 'different' {
    const filled = (names: readonly string[]): readonly string[] =>
      names.length > 0 ? names : [this.#search.namespace];
    if (filled(own).some((name) => filled(other).includes(name))) return 'same';
    return own.length === 0 || other.length === 0 ? 'maybe' : 'different';
  }

  /** True for files of one kustomization. Files without one are applied together if they have the same folder. */
  areAppliedTogether(one: string, other: string): boolean {
    const [own, theirs] = [this.#buildsOf(one), this.#buildsOf(other)];
    if (own.size === 0 || theirs.size === 0) return this.#folderOf(one) === this.#folderOf(other);
    return [...own].some((folder) => theirs.has(folder));
  }

  /**
   * The declarations that a name in this file means: that of the file, of its kustomizations, of its folder, or of a
   * folder nearby.
   */
  resolve<Target extends InFile>(file: string, candidates: readonly Target[]): Resolution<Target> {
    const inFile = candidates.filter((target) => target.file === file);
    if (inFile.length > 0) return { targets: inFile };
    const inBuilds = this.#inNearestBuilds(file, candidates);
    if (inBuilds.length > 0)
      return { targets: inBuilds.flat(), ...(inBuilds.some((list) => this.#areApart(list)) && APPLICATION) };
    const shared = candidates.map(
      (target) => commonFolderOf([`${this.#folderOf(file)}/`, `${this.#folderOf(target.file)}/`]).length,
    );
    const deepest = shared.reduce((most, length) => Math.max(most, length), 0);
    const nearest = candidates.filter((_, index) => shared[index] === deepest);
    const inFolder = nearest.filter((target) => this.#folderOf(target.file) === this.#folderOf(file));
    if (inFolder.length > 0) return { targets: inFolder };
    const [first] = nearest;
    const isSure = first === undefined || (!this.#areApart(nearest) && this.#areOneApplication(file, first.file));
    return { targets: nearest, ...(!isSure && APPLICATION) };
  }

  #areApart(targets: readonly InFile[]): boolean {
    return new Set(targets.map(({ file }) => this.#folderOf(file))).size > 1;
  }

  /**
   * A base may use an object that each of its overlays declares. So each way up ends at its own first kustomization
   * with one.
   */
  #inNearestBuilds<Target extends InFile>(file: string, candidates: readonly Target[]): readonly (readonly Target[])[] {
    const found: (readonly Target[])[] = [];
    const reached = new Set(this.#ownBuilds(file));
    for (const folder of reached) {
      const inside = candidates.filter((target) => this.#buildsOf(target.file).has(folder));
      if (inside.length > 0) found.push(inside);
      else for (const user of this.#users.get(folder) ?? []) reached.add(user);
    }
    return found;
  }

  #ownBuilds(file: string): readonly string[] {
    return KUSTOMIZATION.test(file) ? [folderOf(file)] : (this.#users.get(file) ?? []);
  }

  /** The folders of all kustomizations that have the file, also through a base. */
  #buildsOf(file: string): ReadonlySet<string> {
    const known = this.#builds.get(file);
    if (known !== undefined) return known;
    const reached = new Set(this.#ownBuilds(file));
    for (const folder of reached) for (const user of this.#users.get(folder) ?? []) reached.add(user);
    this.#builds.set(file, reached);
    return reached;
  }

  #folderOf(file: string): string {
    const folder = this.#folders.get(file) ?? applicationFolderOf(file);
    this.#folders.set(file, folder);
    return folder;
  }

  /**
   * Neighbouring folders are the parts of one application if one of them has no workload, or calls a Service of the
   * other.
   */
  #areOneApplication(one: string, other: string): boolean {
    if (this.#buildsOf(one).size > 0 && this.#buildsOf(other).size > 0) return false;
    const folders = [this.#folderOf(one), this.#folderOf(other)] as const;
    const known = this.#joined.get(folders.join(' '));
    if (known !== undefined) return known;
    const isNearby = folders.some((folder) => [one, other].every((file) => file.startsWith(`${folderOf(folder)}/`)));
    const [own, theirs] = isNearby ? folders.map((folder) => this.#ownersIn(folder)) : [];
    const isJoined = own !== undefined && theirs !== undefined && (needs(own, theirs) || needs(theirs, own));
    this.#joined.set(folders.join(' '), isJoined);
    return isJoined;
  }

  #ownersIn(folder: string): readonly Owner[] {
    return [...this.#search.files]
      .filter(([file]) => this.#folderOf(file) === folder)
      .flatMap(([file, content]) =>
        content.all().flatMap(({ object, written }) => (written ? [{ ...written, file, object }] : [])),
      );
  }
}

const APPLICATION = { doubt: 'application' } as const;

function needs(own: readonly Owner[], other: readonly Owner[]): boolean {
  if (!own.some(({ object }) => kindsWithPods.includes(kindOf(object)))) return true;
  const servicesOf = (owners: readonly Owner[]): readonly string[] =>
    owners.flatMap(({ object }) => (kindOf(object) === 'Service' ? [nameOf(object)] : []));
  const ownServices = servicesOf(own);
  return servicesOf(other)
    .filter((name) => !ownServices.includes(name))
    .some((name) =>
      own.some(
        (owner) =>
          owner.segment.text.includes(name) &&
          namesIn(owner, { kind: 'Service', name }).some(({ role }) => role === 'reference'),
      ),
    );
}
