// What the files and editors of the page need from its frame.
import type * as api from 'vscode';
import type { Uri } from '../values/api-values.ts';

export interface WorkspaceHost {
  executeCommand(id: string, ...args: unknown[]): PromiseLike<unknown>;
  /** Evaluates a `when` clause with the context keys and `keys`. */
  holds(clause: string, keys: Record<string, unknown>): boolean;
  onKeys(listener: () => void): unknown;
  showInputBox(options: api.InputBoxOptions): PromiseLike<string | undefined>;
  showQuickPick(items: readonly string[], options: api.QuickPickOptions): PromiseLike<string | undefined>;
  confirm(question: string, button: string): PromiseLike<boolean>;
  warn(text: string): void;
  /** Shows the extension's commands whose conditions hold for `keys`, and the `own` items. */
  showMenu(
    menu: 'editor/context' | 'explorer/context',
    at: HTMLElement,
    keys: Record<string, unknown>,
    argument: Uri,
    own: { readonly label: string; run(): void }[],
  ): void;
}

/** Runs an action of the user, and shows why it has failed. */
export function attempt(host: WorkspaceHost, act: () => unknown): void {
  new Promise((resolve) => resolve(act())).catch((error: unknown) =>
    host.warn(error instanceof Error ? error.message : String(error)),
  );
}
