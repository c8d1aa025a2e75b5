// Where the cluster view is at the moment, for the parts of the window that follow it.
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import { Emitter } from '../lab/emitter.ts';

export class ShownPlace {
  /** The box that is open in the view. */
  box: BoxAddress | undefined;
  isReplaying = false;
  readonly #pastChanges = new Emitter<boolean>();
  /** The instant in the picture, unless that shows the present. */
  #pastUs: number | undefined;

  /** Fires with true when the view begins to show the past, and with false when it no longer does. */
  readonly onPast = this.#pastChanges.event;

  get isPast(): boolean {
    return this.#pastUs !== undefined;
  }

  /** The earlier instant at which the user holds the picture. A replay only passes its instants, so it has none. */
  get heldUs(): number | undefined {
    return this.isReplaying ? undefined : this.#pastUs;
  }

  /** Without an instant, the picture shows the present. */
  noteInstant(timeUs: number | undefined): void {
    const wasPast = this.isPast;
    this.#pastUs = timeUs;
    if (wasPast !== this.isPast) this.#pastChanges.fire(this.isPast);
  }

  /** Call this when the page is gone. */
  clear(): void {
    this.box = undefined;
    this.isReplaying = false;
    this.noteInstant(undefined);
  }
}
