// The newest known version of each object: what the informer shows, or what this controller has written since.
// Models the caches of pkg/controller/volume/persistentvolume, which save it from writing twice.
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import type { Informer } from './informer-types.ts';

export class LatestVersions<T extends KubeObject> {
  readonly #seen: Informer<T>;
  readonly #written = new Map<string, T>();

  constructor(seen: Informer<T>) {
    this.#seen = seen;
  }

  get(key: string): T | undefined {
    const seen = this.#seen.get(key);
    return seen && this.newer(seen);
  }

  /** The version that is to be used instead of one from the informer. */
  newer(seen: T): T {
    const key = keyOf(seen);
    const written = this.#written.get(key);
    if (written === undefined) return seen;
    const isNewer = written.metadata.uid === seen.metadata.uid && versionOf(written) > versionOf(seen);
    if (!isNewer) this.#written.delete(key);
    return isNewer ? written : seen;
  }

  /** Notes the server's answer to a write. */
  put(written: T): T {
    this.#written.set(keyOf(written), written);
    return written;
  }

  /** Must be called for a deleted object. */
  forget(key: string): void {
    this.#written.delete(key);
  }
}

function versionOf({ metadata }: KubeObject): number {
  return Number(metadata.resourceVersion);
}
