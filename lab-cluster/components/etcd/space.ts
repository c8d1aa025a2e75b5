// The size of a member's database. A compaction frees pages inside the file, and only a defragmentation makes the file
// smaller.
// Simplified: sizes are estimates. They are computed when needed, so that writes cost nothing extra.
import type { KeyValue } from './api.ts';
import type { MvccStore } from './mvcc.ts';

/** The default of --quota-backend-bytes. */
export const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;

const PAGE_BYTES = 4096;
const EMPTY_BYTES = 5 * PAGE_BYTES;
/** The revisions of a version, and its element in a page. */
const VERSION_BYTES = 48;
const FIELD_BYTES = 4;

export class Space {
  readonly #store: MvccStore;
  /** The bytes of all versions up to `revision`. Valid until the next compaction. */
  #counted: { readonly revision: number; readonly compactRevision: number; readonly bytes: number } | undefined;
  /** The largest size before a compaction. Undefined until a client is interested in sizes. */
  #peakBytes: number | undefined;

  constructor(store: MvccStore, copied?: Space) {
    this.#store = store;
    if (copied !== undefined) this.#peakBytes = copied.#peakBytes;
  }

  get isFollowed(): boolean {
    return this.#peakBytes !== undefined;
  }

  get inUseBytes(): number {
    const { revision, compactRevision } = this.#store;
    const counted = this.#counted?.compactRevision === compactRevision ? this.#counted : undefined;
    const added = counted && this.#store.eventsFrom(counted.revision + 1);
    let bytes = added?.ok === true ? (counted?.bytes ?? 0) : 0;
    for (const version of added?.ok === true ? added.value : this.#store.versions()) bytes += versionBytes(version);
    this.#counted = { revision, compactRevision, bytes };
    return EMPTY_BYTES + Math.ceil(bytes / PAGE_BYTES) * PAGE_BYTES;
  }

  get fileBytes(): number {
    return Math.max(this.#peakBytes ?? 0, this.inUseBytes);
  }

  /** What a saved cluster needs besides the versions to have the same file size. */
  get peakBytes(): number | undefined {
    return this.#peakBytes;
  }

  load(peakBytes: number | undefined): void {
    this.#peakBytes = peakBytes;
  }

  /**
   * From now on the file keeps its size in a compaction. Observers must not call it, because it changes later answers.
   */
  follow(): void {
    this.#peakBytes ??= 0;
  }

  beforeCompaction(): void {
    if (this.isFollowed) this.#peakBytes = this.fileBytes;
  }

  defragment(): void {
    this.#peakBytes = 0;
  }
}

export function versionBytes({ key, value }: Pick<KeyValue, 'key' | 'value'>): number {
  return VERSION_BYTES + key.length + bytesOf(value);
}

function bytesOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (typeof value !== 'object' || value === null) return 0;
  let bytes = 0;
  for (const name in value)
    bytes += FIELD_BYTES + (name.length >> 1) + bytesOf((value as Record<string, unknown>)[name]);
  return bytes;
}
