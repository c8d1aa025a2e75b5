// The lists of metadata.managedFields that the API server itself created. They are valid, sorted, shared between
// objects and immutable.
import type { ManagedFieldsEntry } from './object.ts';

/** Lists of this class need no validation. Lists from clients are plain arrays and must be parsed. */
export class ManagedFieldsList extends Array<ManagedFieldsEntry> {
  /** Results of `slice`, `map` and similar methods are plain arrays, because they may not be valid. */
  static override get [Symbol.species](): ArrayConstructor {
    return Array;
  }
}
