// Converts a saved state to the form that session files, links, exams and the browser keep as JSON, and back.
import type { SavedVolumes } from '../../../unix/files/saved-entries.ts';
import { migrateVolumeTexts } from '../../../migrations/volume-texts.ts';
import type { SavedState } from '../saved-state.ts';
import { changeCharacters, savedBytes, type VolumeChange, volumeChanges } from './volume-changes.ts';
import { withVolumeChanges } from './volume-sum.ts';

export interface PackedState extends Omit<SavedState, 'volumes'> {
  /** Absent in the states of releases up to 0.39. */
  readonly volumes?: readonly VolumeChange[];
}

interface PackOptions {
  /** The files of another state in the same file. Only the differences are packed. */
  readonly earlier?: SavedVolumes;
  readonly maxCharacters?: number;
}

/** The longest string of JavaScript has about twice as many characters. */
const MAX_CHARACTERS = 256 * 1024 * 1024;

export class VolumesTooLarge extends Error {
  constructor(volumes: SavedVolumes) {
    const sizes = Object.entries(volumes).map(([name, files]) => ({ name, bytes: savedBytes({ [name]: files }) }));
    const [largest] = sizes.sort((a, b) => b.bytes - a.bytes);
    const mib = (bytes = 0): string => `${Math.round(bytes / 2 ** 20)} MiB`;
    super(
      `its volumes have ${mib(savedBytes(volumes))} of files, and the largest is ${largest?.name} with ${mib(largest?.bytes)}`,
    );
  }
}

/** Throws `VolumesTooLarge` as soon as the files exceed the limit, before their copies could fill the memory. */
export function packState(
  state: SavedState,
  { earlier = {}, maxCharacters = MAX_CHARACTERS }: PackOptions = {},
): PackedState {
  const volumes: VolumeChange[] = [];
  let characters = 0;
  for (const change of volumeChanges(earlier, state.volumes)) {
    characters += changeCharacters(change);
    if (characters > maxCharacters) throw new VolumesTooLarge(state.volumes);
    volumes.push(change);
  }
  return { ...state, volumes };
}

/** `earlier` must be what `packState` got. Throws an error if the volumes are damaged. */
export function unpackState({ volumes, ...state }: PackedState, earlier: SavedVolumes = {}): SavedState {
  return {
    ...state,
    ...(volumes === undefined ? migrateVolumeTexts(state) : { volumes: withVolumeChanges(earlier, volumes) }),
  };
}
