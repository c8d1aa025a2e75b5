// Keeps the unsaved texts of Edit tabs through a reload, as VS Code's backups do. Files need none, because they are
// saved at once.
import type * as api from 'vscode';
import type { Documents } from '../files/documents.ts';
import { Uri } from '../values/api-values.ts';
import type { TextDocument } from '../values/text-document.ts';
import type { Editors } from './editors.ts';

type UnsavedEdit = readonly [uri: string, text: string];

export class UnsavedEdits {
  readonly #documents: Documents;
  readonly #editors: Editors;
  readonly #memory: api.Memento;
  /** Each place has a cluster of its own, and so its own edits. Undefined until the first place has opened. */
  #key: string | undefined;

  constructor(documents: Documents, editors: Editors, memory: api.Memento) {
    this.#documents = documents;
    this.#editors = editors;
    this.#memory = memory;
    documents.workspace.onDidChangeTextDocument(({ document }) => this.#isEdit(document) && this.#save());
    documents.workspace.onDidCloseTextDocument((document) => this.#isEdit(document) && this.#save());
  }

  /** Opens the edits that were left unsaved in the place with this folder. They don't need its cluster to run. */
  async reopen(folder: api.Uri): Promise<void> {
    const key = `page.unsavedEdits ${folder.path}`;
    if (key === this.#key) return;
    // When the user left the other place, they discarded its edits, or else took their tabs along.
    if (this.#key !== undefined) void this.#memory.update(this.#key, undefined);
    const edits = this.#memory.get<readonly UnsavedEdit[]>(key, []);
    const restored = edits.map(([uri, text]) => this.#documents.restore(Uri.parse(uri), text));
    this.#key = key;
    this.#save();
    for (const document of restored) await this.#editors.show(document, { preview: false, preserveFocus: true });
  }

  #save(): void {
    if (this.#key === undefined) return;
    const unsaved = this.#documents.all.filter((document) => this.#isEdit(document) && document.isDirty);
    const edits = unsaved.map((document): UnsavedEdit => [String(document.uri), document.getText()]);
    void this.#memory.update(this.#key, edits.length === 0 ? undefined : edits);
  }

  #isEdit(document: TextDocument): boolean {
    return document.uri.scheme !== 'file' && !document.isUntitled && this.#documents.isEditable(document);
  }
}
