// Keeps the large volumes of all stored states in a shared log of changes, so that a bookmark adds only what is new.
import { savedBytes, type SavedState, volumeChanges, VolumeSum } from '../../index.ts';
import type { PastStore, VolumeIndex, VolumePlace } from './past-store.ts';

type Volumes = SavedState['volumes'];

/** Smaller volumes stay in the file of their state. */
const SHARED_FROM_BYTES = 1024 * 1024;
const NEW_LOG_FROM_BYTES = 8 * 1024 * 1024;
const CHARACTERS_IN_A_WRITE = 4 * 1024 * 1024;
/** The line after the changes of each state. */
const END = 'end';

export function hasLargeVolumes({ volumes }: SavedState): boolean {
  return savedBytes(volumes) >= SHARED_FROM_BYTES;
}

export class PastVolumes {
  readonly #store: PastStore;
  readonly #newName: () => string;
  /** By the name of the state's file. */
  readonly #places: Map<string, VolumePlace>;
  /** The end of the log that grows. */
  #end: VolumePlace | undefined;
  /** The volumes at that end. After a restart, the first write reads them. */
  #newest: Volumes | undefined;
  #isInUse = true;

  constructor(store: PastStore, index: VolumeIndex | undefined, newName: () => string) {
    this.#store = store;
    this.#newName = newName;
    this.#places = new Map(Object.entries(index?.places ?? {}));
    this.#end = index?.end;
  }

  /** Returns what is left for the state's own file. `sizes` has the bytes of each file, and is updated. */
  async write(name: string, state: SavedState, sizes: Map<string, number>): Promise<SavedState> {
    this.#isInUse = hasLargeVolumes(state);
    if (!this.#isInUse) return state;
    const isOutgrown =
      (sizes.get(this.#end?.log ?? '') ?? 0) > Math.max(NEW_LOG_FROM_BYTES, 3 * savedBytes(state.volumes));
    const earlier = isOutgrown ? undefined : (this.#newest ?? this.#readEnd());
    const { log, states } = (earlier && this.#end) ?? { log: this.#newName(), states: 0 };
    // After a failed write, the end of the log is uncertain.
    this.#end = this.#newest = undefined;
    if (states === 0) sizes.delete(log);
    for (const lines of linesToWrite(earlier ?? {}, state.volumes)) {
      const bytes = await this.#store.writeLines(log, lines, sizes.has(log) ? 'append' : 'replace');
      sizes.set(log, (sizes.get(log) ?? 0) + bytes);
    }
    await this.#store.flush?.(log);
    this.#end = { log, states: states + 1 };
    this.#newest = state.volumes;
    this.#places.set(name, this.#end);
    return { ...state, volumes: {} };
  }

  /** Gives a state that was read from the file `name` its volumes back. Throws an error if their log is damaged. */
  complete(name: string, state: SavedState): SavedState {
    const place = this.#places.get(name);
    return place === undefined ? state : { ...state, volumes: this.#read(place).volumes };
  }

  /** True if the state alone would keep an old log, and so a third copy of the volumes. */
  isInOldLog(name: string): boolean {
    const log = this.#places.get(name)?.log;
    const newest = [...new Set([...this.#places.values()].map((place) => place.log))].slice(-2);
    return log !== undefined && !newest.includes(log);
  }

  /** Forgets all other states. `logs` names the files that must stay. */
  keepOnly(states: ReadonlySet<string>): { readonly index: VolumeIndex; readonly logs: readonly string[] } {
    for (const name of this.#places.keys()) if (!states.has(name)) this.#places.delete(name);
    const logs = [...this.#places.values()].map(({ log }) => log);
    if (!this.#isInUse && !logs.includes(this.#end?.log ?? '')) this.#end = this.#newest = undefined;
    const end = this.#end;
    return {
      index: { places: Object.fromEntries(this.#places), ...(end && { end }) },
      logs: end ? [...logs, end.log] : logs,
    };
  }

  /** Undefined unless the log ends exactly where the index says. */
  #readEnd(): Volumes | undefined {
    try {
      const read = this.#end && this.#read(this.#end);
      return read?.isAtEnd === true ? read.volumes : undefined;
    } catch {
      // A new log begins. A bookmark that needs the damaged one reports it when it is opened.
      return undefined;
    }
  }

  #read({ log, states }: VolumePlace): { readonly volumes: Volumes; readonly isAtEnd: boolean } {
    const sum = new VolumeSum();
    let count = 0;
    for (const record of this.#store.readRecords(log)) {
      if (count === states) return { volumes: sum.volumes, isAtEnd: false };
      if (record === undefined) break;
      if (record !== END) sum.add(record);
      else {
        sum.commit();
        count++;
      }
    }
    if (count < states) throw new Error(`the files of its volumes are damaged, in ${log} in ${this.#store.place}`);
    return { volumes: sum.volumes, isAtEnd: true };
  }
}

/** In groups, so that the cluster can run between two writes. */
function* linesToWrite(earlier: Volumes, volumes: Volumes): Generator<readonly string[]> {
  let lines: string[] = [];
  let characters = 0;
  for (const change of volumeChanges(earlier, volumes)) {
    const line = JSON.stringify(change);
    lines.push(line);
    characters += line.length;
    if (characters < CHARACTERS_IN_A_WRITE) continue;
    yield lines;
    [lines, characters] = [[], 0];
  }
  yield [...lines, JSON.stringify(END)];
}
