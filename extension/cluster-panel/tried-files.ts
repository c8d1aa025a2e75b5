// Tells the page of the cluster view when a file has changed that a What if has tried.
import { hashText } from '../../lab-cluster/base/text/hash-text.ts';
import { vscode } from '../vscode.ts';
import { mayRead } from './page-permissions.ts';
import type { SharedState } from './shared-state.ts';

export class TriedFiles implements vscode.Disposable {
  readonly #state: SharedState;
  readonly #subscription: vscode.Disposable;

  constructor(state: SharedState) {
    this.#state = state;
    const note = (document: vscode.TextDocument): void => {
      if (this.#isFollowed(String(document.uri))) this.follow(document);
    };
    this.#subscription = vscode.Disposable.from(
      vscode.workspace.onDidChangeTextDocument(({ document }) => note(document)),
      // Another program may have changed the file while it was closed.
      vscode.workspace.onDidOpenTextDocument(note),
    );
  }

  follow(document: vscode.TextDocument): void {
    const { triedFiles } = this.#state.current;
    this.#state.set({ triedFiles: { ...triedFiles, [String(document.uri)]: hashText(document.getText()) } });
  }

  /** The text includes unsaved changes. */
  async read(uri: string): Promise<string> {
    const file = vscode.Uri.parse(uri);
    if (!this.#isFollowed(uri) && !mayRead(file))
      throw new Error('This What if has ended with the reload. Run it again from its file.');
    const document = await vscode.workspace.openTextDocument(file);
    this.follow(document);
    return document.getText();
  }

  dispose(): void {
    this.#subscription.dispose();
  }

  #isFollowed(uri: string): boolean {
    return Object.hasOwn(this.#state.current.triedFiles ?? {}, uri);
  }
}
