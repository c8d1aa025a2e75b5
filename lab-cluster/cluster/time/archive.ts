// Keeps the old revisions of the store for observers, also after etcd has compacted them, within a budget of memory. It
// only reads the store, and no component can read it. So it changes no history.
import type { KeyValue } from '../../components/etcd/api.ts';
import type { StoreReader } from '../../components/etcd/data.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { ArchiveSegment, type KeptRevision } from './archive-segment.ts';

/** The range of all keys that observers and the API server use. */
export const ALL_KEYS = ['\0', '\u{ffff}'] as const;
const MAX_SEGMENTS = 32;
const KEYFRAME_SHARE = 1 / 3;
/** A thinning visits every old version. So it frees a good part of the budget. */
const SHARE_AFTER_THINNING = 0.85;

export class Archive {
  readonly #clock: { readonly nowUs: Micros };
  readonly #store: () => StoreReader | undefined;
  readonly #budgetBytes: number;
  /** Oldest first. A new segment begins when the store's revision jumps, for example because a backup was restored. */
  readonly #segments: ArchiveSegment[] = [];
  /** The bytes of all segments but the newest. */
  #closedBytes = 0;
  /** The generation of the store in the newest segment. */
  #generation = 0;

  constructor(clock: { readonly nowUs: Micros }, store: () => StoreReader | undefined, budgetBytes: number) {
    this.#clock = clock;
    this.#store = store;
    this.#budgetBytes = budgetBytes;
  }

  get bytes(): number {
    return this.#closedBytes + (this.#segments.at(-1)?.bytes ?? 0);
  }

  get segments(): readonly ArchiveSegment[] {
    return this.#segments;
  }

  /** Takes the new versions from the store. Call this before etcd can compact them. */
  catchUp(): void {
    const store = this.#store();
    if (store === undefined) return;
    const newest = store.generation === this.#generation ? this.#segments.at(-1) : undefined;
    if (store.revision === newest?.revision) return;
    const { nowUs } = this.#clock;
    const events =
      newest !== undefined && store.revision > newest.revision ? store.eventsFrom(newest.revision + 1) : undefined;
    if (newest === undefined || events?.ok !== true) return this.#beginSegment(store, nowUs);
    for (const version of events.value) newest.add(version, store.timeOf(version.modRevision) ?? nowUs);
    if (this.bytes > this.#budgetBytes) this.#thin();
  }

  /** The segment that has an instant, or the oldest one. */
  at(timeUs: Micros): ArchiveSegment | undefined {
    return this.#segments.findLast(({ first }) => first.timeUs <= timeUs) ?? this.#segments[0];
  }

  /** The segment with a revision of the present line of history, or the oldest one. */
  holding(revision: number): ArchiveSegment | undefined {
    return this.#segments.findLast(({ first }) => first.revision <= revision) ?? this.#segments[0];
  }

  /** The kept revisions above `since`, in order. A restored backup hides the revisions that it has undone. */
  revisions(since: number): readonly KeptRevision[] {
    let before = Number.POSITIVE_INFINITY;
    const parts = this.#segments.toReversed().map((segment) => {
      const part = segment.revisions(since, before);
      before = Math.min(before, segment.first.revision);
      return part;
    });
    return parts.reverse().flat();
  }

  /** All kept versions of a key with the instants of their commits, oldest first. */
  history(key: string): readonly { readonly version: KeyValue; readonly timeUs: Micros }[] {
    const found: { version: KeyValue; timeUs: Micros }[] = [];
    for (const segment of this.#segments) {
      for (const [at, version] of segment.history(key).entries()) {
        if (at > 0 || version.modRevision !== found.at(-1)?.version.modRevision)
          found.push({ version, timeUs: segment.timeOf(version.modRevision) });
      }
    }
    return found;
  }

  #beginSegment(store: StoreReader, nowUs: Micros): void {
    const isFirst = this.#segments.length === 0;
    const revision = isFirst ? Math.min(store.revision, Math.max(1, store.compactRevision)) : store.revision;
    const range = store.range(...ALL_KEYS, revision);
    if (!range.ok) return;
    this.#generation = store.generation;
    const timeUs = isFirst ? (store.timeOf(revision) ?? nowUs) : nowUs;
    this.#segments.push(new ArchiveSegment(range.value.items, { revision, timeUs }));
    if (this.#segments.length > MAX_SEGMENTS) this.#segments.shift();
    this.#count();
    this.catchUp();
  }

  /** Older segments become keyframes first, and then go. */
  #thin(): void {
    const goalBytes = this.#budgetBytes * SHARE_AFTER_THINNING;
    const keyframeBytes = (this.#budgetBytes * KEYFRAME_SHARE) / this.#segments.length;
    while (this.bytes > goalBytes) {
      const oldest =
        this.#segments.find((segment) => segment.firstComplete.revision < segment.revision) ?? this.#segments[0];
      if (oldest?.thin(keyframeBytes) !== true) {
        if (this.#segments.length === 1) return;
        this.#segments.shift();
      }
      this.#count();
    }
  }

  #count(): void {
    this.#closedBytes = this.#segments.slice(0, -1).reduce((sum, { bytes }) => sum + bytes, 0);
  }
}
