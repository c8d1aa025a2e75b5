// Posts messages to the cluster view no faster than it draws them. While the view is busy, updates merge into the
// newest state.
import type { ToView } from '../../webview/protocol.ts';
import { mergedDiagramDelta, mergedPictureDelta } from './merged-deltas.ts';

/** A change of the cluster posts a state and both pictures. The view gets that much before it must confirm. */
const MAX_UNCONFIRMED = 3;
/** The cluster sends these by itself, at its own pace. */
const updateTypes: ReadonlySet<ToView['type']> = new Set(['state', 'picture', 'application', 'packetSeen']);

export class ViewOutbox {
  readonly #send: (message: ToView) => void;
  readonly #held = new Map<ToView['type'], ToView>();
  #unconfirmed = 0;
  #isWaiting = false;
  #cluster = '';

  constructor(send: (message: ToView) => void) {
    this.#send = send;
  }

  post(message: ToView): void {
    if (!updateTypes.has(message.type) || this.#startsOver(message)) {
      // An answer can contain a newer state, so it must not overtake the updates.
      this.#flush();
      this.#send(message);
      return;
    }
    this.#held.set(message.type, merged(this.#held.get(message.type), message));
    if (!this.#isWaiting) this.#flush();
  }

  /** Call this when the view has answered `sync`. */
  confirm(): void {
    this.#isWaiting = false;
    this.#flush();
  }

  /** The view discards its data when the cluster stops or rewinds, so it must see each such state. */
  #startsOver(message: ToView): boolean {
    if (message.type !== 'state') return false;
    const before = this.#cluster;
    this.#cluster = `${message.state?.phase} ${message.state?.past?.timeline}`;
    return this.#cluster !== before;
  }

  #flush(): void {
    const updates = [...this.#held.values()];
    this.#held.clear();
    for (const update of updates) this.#send(update);
    this.#unconfirmed += updates.length;
    if (this.#isWaiting || this.#unconfirmed < MAX_UNCONFIRMED) return;
    this.#isWaiting = true;
    this.#unconfirmed = 0;
    this.#send({ type: 'sync' });
  }
}

function merged(older: ToView | undefined, newer: ToView): ToView {
  if (older?.type === 'picture' && newer.type === 'picture')
    return { ...newer, delta: mergedPictureDelta(older.delta, newer.delta) };
  if (older?.type === 'application' && newer.type === 'application')
    return { ...newer, delta: mergedDiagramDelta(older.delta, newer.delta) };
  return newer;
}
