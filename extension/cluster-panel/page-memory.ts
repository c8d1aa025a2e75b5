// Keeps the screen of the cluster view while its page is unloaded. Only the page reads the fields.
import type { ToView } from '../../webview/protocol.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { vscode } from '../vscode.ts';
import type { ViewPanel } from './view-panel.ts';

export class PageMemory implements vscode.Disposable {
  readonly #fields = new Map<string, unknown>();
  readonly #lab: LabClient;
  readonly #subscriptions: vscode.Disposable;
  /** A loaded page follows a new cluster or a rewind, and then reports its changes. A hidden one can't. */
  #isCurrent = false;

  constructor(lab: LabClient, panel: ViewPanel) {
    this.#lab = lab;
    this.#subscriptions = vscode.Disposable.from(
      lab.onOtherHistory(() => (this.#isCurrent = false)),
      panel.onClose(() => {
        this.#fields.clear();
        this.#isCurrent = false;
      }),
    );
  }

  /** Undefined if the next page must begin afresh. */
  get message(): ToView | undefined {
    if (!this.#isCurrent) return undefined;
    return { type: 'memory', memory: Object.fromEntries(this.#fields), lab: this.#lab.state };
  }

  keep(field: string, value: unknown): void {
    this.#fields.set(field, value);
    this.#isCurrent = true;
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }
}
