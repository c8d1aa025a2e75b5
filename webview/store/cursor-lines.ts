// Lets the card follow the cursor in a manifest, as long as the user has opened nothing else.
import type { CursorLine } from '../line-protocol.ts';
import type { LineSubject } from '../subjects/line.ts';
import type { HostLink } from './host-link.ts';
import { shownPart } from './secrecy.ts';
import { sceneOf } from './subject.ts';
import type { ViewStore } from './view-store.ts';

export class CursorLines {
  readonly #store: ViewStore;
  readonly #host: HostLink;
  #isSearching = false;

  constructor(store: ViewStore, host: HostLink) {
    this.#store = store;
    this.#host = host;
  }

  explain(wanted: CursorLine | undefined): void {
    const { state } = this.#store;
    const line = shownPart(state, 'explanations', wanted);
    if (line === undefined) return void (this.#shown && this.#store.dispatch({ do: 'select', selection: undefined }));
    if (state.levels.length > 0 || sceneOf(state.subject).kind !== 'cluster-now') return;
    this.#store.dispatch({ do: 'select', selection: { kind: 'line', line } });
    void this.#findReplay();
  }

  get #shown(): LineSubject | undefined {
    const { subject } = this.#store.state;
    return subject.kind === 'line' ? subject : undefined;
  }

  /** One search runs at a time, so a held arrow key can't pile them up. */
  async #findReplay(): Promise<void> {
    const line = this.#shown?.line;
    if (this.#isSearching || line?.field === undefined || this.#store.state.lab?.phase !== 'running') return;
    const { path, actors } = line.field;
    this.#isSearching = true;
    // Without an answer, the card only lacks a button.
    const replay = await this.#host.call('stepOfField', { object: line.object, path, actors }).catch(() => null);
    this.#isSearching = false;
    if (this.#shown?.line !== line) return this.#findReplay();
    if (replay !== null) this.#store.dispatch({ do: 'select', selection: { kind: 'line', line, replay } });
  }
}
