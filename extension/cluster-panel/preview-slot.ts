// Holds the one preview that the cluster view can show.
import type { Preview } from '../../webview/protocol.ts';
import type { vscode } from '../vscode.ts';
import type { SharedState } from './shared-state.ts';
import type { ViewPanel } from './view-panel.ts';

/** It draws a preview while the page is visible, and acts on its buttons and links. */
export interface PreviewOwner extends vscode.Disposable {
  setVisible(isVisible: boolean): void;
  apply(): Promise<void>;
  openFile(name: string, line: number): Promise<void>;
}

export class PreviewSlot {
  readonly #panel: ViewPanel;
  readonly #state: SharedState;
  #owner: PreviewOwner | undefined;

  constructor(panel: ViewPanel, state: SharedState) {
    this.#panel = panel;
    this.#state = state;
    panel.onLoad(() => this.#owner?.setVisible(true));
    panel.onLeave(() => this.#owner?.setVisible(false));
    panel.onClose(() => this.end());
  }

  get owner(): PreviewOwner | undefined {
    return this.#owner;
  }

  get isOpen(): boolean {
    return this.#owner !== undefined;
  }

  /** Opens the view. It replaces an earlier preview. */
  begin(owner: PreviewOwner): void {
    this.#owner?.dispose();
    this.#owner = owner;
    if (!this.#panel.isLoaded) this.#state.set({ preview: undefined });
    this.#panel.show(true);
    owner.setVisible(this.#panel.isLoaded);
  }

  show(owner: PreviewOwner, preview: Preview): void {
    if (owner === this.#owner) this.#state.set({ preview });
  }

  /** With `owner`, only if that preview is still open. */
  end(owner = this.#owner): void {
    if (owner === undefined || owner !== this.#owner) return;
    owner.dispose();
    this.#owner = undefined;
    this.#state.set({ preview: undefined });
  }
}
