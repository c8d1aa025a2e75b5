// Loads the notes on what the cluster does not simulate of each kind. They come from its worker, which has the registry
// of kinds.
import type { LabClient } from '../lab/lab-client.ts';
import { Emitter } from '../lab/emitter.ts';

export class KindNotes {
  readonly #lab: LabClient;
  readonly #loads = new Emitter<void>();
  #notes: Readonly<Record<string, string>> | undefined;

  constructor(lab: LabClient) {
    this.#lab = lab;
  }

  readonly onLoad = this.#loads.event;

  /** The note for a kind. Empty if the kind is complete, and until the notes are loaded. */
  of(kind: string): string {
    return this.#notes?.[kind] ?? '';
  }

  async load(): Promise<void> {
    if (this.#notes !== undefined) return;
    // If the worker crashes, the notes are loaded when the next cluster starts.
    this.#notes = await this.#lab.call('kindNotes', null).catch(() => undefined);
    if (this.#notes !== undefined) this.#loads.fire();
  }
}
