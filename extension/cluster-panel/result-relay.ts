// Passes the result of Apply Folder, and the progress of Open, to the cluster view's page.
import type { FolderResult, KnownPage, Navigation } from '../../webview/protocol.ts';
import { Emitter } from '../lab/emitter.ts';
import type { SharedState } from './shared-state.ts';

export class ResultRelay {
  readonly #state: SharedState;
  readonly #showOutcome: (navigation: Navigation) => void;
  readonly #changes = new Emitter<void>();

  readonly onChange = this.#changes.event;

  constructor(state: SharedState, showOutcome: (navigation: Navigation) => void) {
    this.#state = state;
    this.#showOutcome = showOutcome;
  }

  get result(): FolderResult | undefined {
    return this.#state.current.result;
  }

  note(result: FolderResult | undefined): void {
    this.#state.set({ result });
    this.#changes.fire();
  }

  show(): void {
    this.#showOutcome({ type: 'showResult' });
  }

  /** `text` says what Open is waiting for. */
  noteWaiting(text: string | undefined): void {
    this.#state.set({ waitingToOpen: text });
  }

  showKnown(known: KnownPage): void {
    this.#state.set({ known });
    this.#showOutcome({ type: 'showKnown' });
  }
}
