// Saves the active faults of a served cluster with its state, and begins them again when the server restarts.
import type { LabFeature } from '../host/lab-feature.ts';
import { closesPortForGood } from '../host/methods/set-fault.ts';
import type { StateSource } from '../host/saver.ts';
import {
  type Cluster,
  earlyFaults,
  faultsIn,
  ResumedFaults,
  type SavedFault,
  savedFault,
  type SavedState,
} from '../index.ts';
import { withDate } from './saved-date.ts';

/** Among the state's texts. */
const FAULTS = 'active faults';

export class ServedFaults implements LabFeature {
  /** The saved state without the text of the faults. */
  readonly resume: SavedState | undefined;
  readonly #warn: (text: string) => void;
  /** Empty once the cluster has started. */
  #saved: readonly SavedFault[];
  #resumed: ResumedFaults | undefined;

  constructor(state: SavedState | undefined, warn: (text: string) => void) {
    const { [FAULTS]: text = '[]', ...files } = state?.files ?? {};
    this.resume = state && { ...state, files };
    this.#saved = faultsIn(JSON.parse(text), FAULTS);
    this.#warn = warn;
  }

  onCluster(cluster: Cluster): void {
    if (this.resume && this.#saved.length > 0)
      this.#resumed = new ResumedFaults(cluster, this.#saved, earlyFaults(this.resume, this.#saved));
  }

  hasStarted(): boolean | undefined {
    return this.#resumed?.advance();
  }

  afterBoot({ faults }: Cluster): void {
    for (const { title } of this.#resumed?.finish() ?? []) this.#warn(`a saved fault cannot begin again: ${title}`);
    for (const { id, plan } of faults.active)
      this.#warn(`a fault is still active: ${plan.title}. "kubelab fault repair ${id}" ends it`);
    this.#saved = [];
    this.#resumed = undefined;
  }

  /** The state of the cluster with its date and faults. */
  sourceOf(cluster: Cluster): StateSource {
    return {
      get revision() {
        return cluster.revision;
      },
      save: (since) => {
        const state = withDate(cluster).save(since);
        // A session file can bring a fault that closes the port. Only a restart can repair it.
        const lasting = cluster.faults.active.filter((record) => !closesPortForGood(cluster, record));
        const faults = this.#saved.length > 0 ? this.#saved : lasting.map(savedFault);
        return state && faults.length > 0
          ? { ...state, files: { ...state.files, [FAULTS]: JSON.stringify(faults) } }
          : state;
      },
    };
  }
}
