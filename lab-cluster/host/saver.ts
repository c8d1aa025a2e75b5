// The interface that saves a cluster to disk. Responses wait until the cluster is saved, so that no client sees a
// change that a crash can undo.
import type { Cluster } from '../index.ts';

/** What a saver reads of a cluster. */
export type StateSource = Pick<Cluster, 'revision' | 'save'>;

export interface Saver {
  /** Why changes cannot be saved now, as an API server's error message. Undefined if they can. */
  readonly problem: string | undefined;
  /**
   * Calls `act` when the present state of the cluster is saved, or with the problem if that fails. The order of the
   * calls is kept. If nothing needs to be saved, `act` is called at once.
   */
  afterSave(act: (problem: string | undefined) => void): void;
  /** Makes the next `afterSave` save the cluster, also if no object has changed. */
  touch?(): void;
}
