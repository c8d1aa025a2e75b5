// Remembers through a reload which versions of an object an unsaved text may be based on. VS Code restores the text,
// but not what it began with. An object may be a Secret, so its versions are stored only while VS Code keeps a backup
// of the text too.
import type { Memento } from 'vscode';
import type { KubeObject } from '../../lab-cluster/index.ts';

const KEY = 'kubelab.seenVersions';
const MAX_FILES = 20;

/** The resourceVersion in a text, and the state of the object that the author of this text knows. */
export type SeenVersion = readonly [version: string, object: KubeObject];

export class SeenVersions {
  readonly #memory: Memento;
  readonly #byPath: Map<string, readonly SeenVersion[]>;

  constructor(memory: Memento) {
    this.#memory = memory;
    this.#byPath = new Map(memory.get<[string, readonly SeenVersion[]][]>(KEY, []));
  }

  of(path: string): readonly SeenVersion[] {
    return this.#byPath.get(path) ?? [];
  }

  /** It writes only if the versions have changed, so it can be called at each keystroke. */
  keep(path: string, versions: readonly SeenVersion[]): void {
    if (versions.every(([, object], index) => object === this.of(path)[index]?.[1])) return;
    this.#byPath.set(path, versions);
    this.#save();
  }

  forget(path: string): void {
    if (this.#byPath.delete(path)) this.#save();
  }

  #save(): void {
    void this.#memory.update(KEY, [...this.#byPath].slice(-MAX_FILES));
  }
}
