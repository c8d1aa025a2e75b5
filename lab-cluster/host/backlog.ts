// Counts the events that the extension has not handled yet. While it is behind, the feeds wait, and then send only the
// newest state.
import type { LabFeature } from './lab-feature.ts';
import type { LabMessage } from './lab-messages.ts';

/** It must exceed the number of events between two confirmations of the extension. */
const MAX_UNCONFIRMED = 16;

export class Backlog implements LabFeature {
  isFull = false;
  #sent = 0;
  /** A client that never confirms is never behind. */
  #confirmed = Number.POSITIVE_INFINITY;

  /** Decides once for all feeds, so that the first one cannot starve the others. */
  afterChange(): void {
    this.isFull = this.#sent - this.#confirmed >= MAX_UNCONFIRMED;
  }

  onMessage(message: LabMessage): void {
    // Checks run before the worker gets its cluster, and the extension counts only from then on.
    if ('event' in message && message.event !== 'check') this.#sent++;
  }

  confirm(events: number): void {
    this.#confirmed = events;
  }
}
