// Shows two texts in VS Code's diff editor that are in no file: the objects in the cluster, and the same objects after
// Apply.
import { vscode } from '../vscode.ts';
import type { Columns } from '../layout/editor-columns.ts';

const scheme = 'kubelab-diff';
/** How many comparisons are kept. The oldest is dropped first. */
const maxComparisons = 20;

export interface Comparison {
  /** Title of the editor tab. */
  readonly title: string;
  /** The name of both documents, for example `deployments/default/web`. */
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

export class DiffDocuments implements vscode.TextDocumentContentProvider, vscode.Disposable {
  readonly #columns: Columns;
  readonly #texts = new Map<string, string>();
  readonly #changed = new vscode.EventEmitter<vscode.Uri>();
  readonly #registration: vscode.Disposable;

  constructor(columns: Columns) {
    this.#columns = columns;
    // VS Code reads `onDidChange` at once, so that field must have its value.
    this.#registration = vscode.workspace.registerTextDocumentContentProvider(scheme, this);
  }

  readonly onDidChange = this.#changed.event;

  provideTextDocumentContent(uri: vscode.Uri): string {
    return this.#texts.get(uri.path) ?? '# This comparison is no longer available. Open it again.\n';
  }

  open(comparison: Comparison): Promise<void> {
    return this.openBeside(comparison, this.#store(`/after apply/${comparison.name}.yaml`, comparison.after));
  }

  /** Compares the cluster's state with a document, which the user can edit there. */
  async openBeside({ title, name, before }: Omit<Comparison, 'after'>, right: vscode.Uri): Promise<void> {
    const left = this.#store(`/in the cluster/${name}.yaml`, before);
    await vscode.commands.executeCommand('vscode.diff', left, right, title, {
      preview: true,
      viewColumn: await this.#columns.forFiles(),
    });
  }

  /** Compares two versions of an object. */
  async openVersions(
    title: string,
    ...sides: readonly { readonly name: string; readonly text: string }[]
  ): Promise<void> {
    const [left, right] = sides.map(({ name, text }) => this.#store(`/${name}.yaml`, text));
    await vscode.commands.executeCommand('vscode.diff', left, right, title, {
      preview: true,
      viewColumn: await this.#columns.forFiles(),
    });
  }

  /** A read-only document, for one version alone. */
  documentWith(name: string, text: string): vscode.Uri {
    return this.#store(`/${name}`, text);
  }

  dispose(): void {
    vscode.Disposable.from(this.#registration, this.#changed).dispose();
  }

  #store(path: string, text: string): vscode.Uri {
    this.#texts.delete(path);
    this.#texts.set(path, text);
    const [oldest] = this.#texts.keys();
    if (this.#texts.size > 2 * maxComparisons && oldest !== undefined) this.#texts.delete(oldest);
    const uri = vscode.Uri.from({ scheme, path });
    this.#changed.fire(uri);
    return uri;
  }
}
