// Keeps a list of the cluster's processes and whether they are running. No Kubernetes object contains that, so it is
// requested after each possible change.
import type { ClusterPicture } from '../../lab-cluster/index.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { type TreeComponent, withMembers } from './member-rows.ts';

/**
 * The list is requested again at this interval while a process may restart by itself, or another instance or member may
 * take over.
 */
const pollMs = 1000;

export class Components {
  readonly #lab: LabClient;
  readonly #changes = new Emitter<void>();
  #rows: readonly TreeComponent[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isVisible = false;

  constructor(lab: LabClient) {
    this.#lab = lab;
    lab.onNewCluster(() => this.#update());
    lab.onProcesses(() => this.#update());
    lab.onState((state) => {
      if (state === null) this.#set([]);
    });
  }

  readonly onChange = this.#changes.event;

  get rows(): readonly TreeComponent[] {
    return this.#rows;
  }

  /** The list is updated only while the explorer is visible. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) this.#update();
  }

  /** Call this when a fault has begun or ended. */
  refresh(): void {
    this.#update();
  }

  dispose(): void {
    clearTimeout(this.#timer);
  }

  #update(): void {
    clearTimeout(this.#timer);
    if (!this.#isVisible || !this.#lab.isRunning) return;
    this.#lab
      .call('picture', { cursor: { at: 'live' } })
      .then((picture) => {
        this.#set(withMembers(picture));
        if (mayChange(picture) && this.#lab.state?.paused === false)
          this.#timer = setTimeout(() => this.#update(), pollMs);
      })
      // The cluster ended during the call. Its state reports that.
      .catch(() => undefined);
  }

  #set(rows: readonly TreeComponent[]): void {
    if (JSON.stringify(rows) === JSON.stringify(this.#rows)) return;
    this.#rows = rows;
    this.#changes.fire();
  }
}

function mayChange({ components, etcd }: ClusterPicture): boolean {
  return (
    etcd.length > 1 ||
    components.some(({ up, standing, problem }) => !up || problem !== undefined || standing !== undefined)
  );
}
