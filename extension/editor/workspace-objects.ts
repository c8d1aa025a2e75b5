// Keeps the manifests of the workspace in the worker, and tells the extension what else a question needs. Pure.
import { knownImages, type TypeName } from '../../lab-cluster/index.ts';
import { FileObjects } from '../../lab-cluster/manifests/validation/assist/known-objects.ts';
import type { Surroundings } from '../../lab-cluster/manifests/validation/assist/surroundings.ts';
import type { ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import type { Answer, Position } from './manifest-protocol.ts';

export class WorkspaceObjects {
  readonly #files = new Map<string, FileObjects>();
  readonly #reader: ManifestReader;

  constructor(reader: ManifestReader) {
    this.#reader = reader;
  }

  /** By URI. */
  get files(): ReadonlyMap<string, FileObjects> {
    return this.#files;
  }

  /** Returns the number of files that the worker has. */
  update(files: readonly { readonly file: string; readonly text: string | null }[]): number {
    for (const { file, text } of files) {
      if (text === null) this.#files.delete(file);
      else this.#files.set(file, new FileObjects(text, file));
    }
    return this.#files.size;
  }

  elsewhere(file: string, kinds: readonly string[]): ReturnType<FileObjects['ofKinds']> {
    return [...this.#files].flatMap(([other, objects]) => (other === file ? [] : objects.ofKinds(kinds)));
  }

  /**
   * Most questions need only their file. For the others, the answer lists what the extension must fetch before it asks
   * again.
   */
  answer<T>({ file, text, namespace, outside }: Position, compute: (around: Surroundings) => T): Answer<T> {
    const needs = { kinds: [] as string[], images: false, types: [] as (TypeName | null)[] };
    const catalogFor = this.#reader.catalogFor(file, text);
    const result = compute({
      namespace,
      knownImages,
      objects: (kinds) => {
        needs.kinds.push(...kinds);
        if (outside === undefined) return [];
        return [...this.elsewhere(file, kinds), ...outside.objects.map((object) => ({ object }))];
      },
      catalogFor: (type) => {
        needs.types.push(type ?? null);
        return catalogFor(type);
      },
      images: () => {
        needs.images = true;
        return outside?.images ?? [];
      },
    });
    return outside === undefined && (needs.images || needs.kinds.length + needs.types.length > 0)
      ? { needs }
      : { result };
  }
}
