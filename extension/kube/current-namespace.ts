// The namespace of objects that name none. It is that of the setting or of the terminal's kubectl context, whichever
// changed last. A file that was applied keeps the namespace of that Apply.
import { vscode } from '../vscode.ts';
import { createMemo, type ClusterMemo } from '../lab/cluster-memo.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { readSetting } from '../settings.ts';

const CHOOSES_NAMESPACE = /\bset-context\b.*--namespace|\bkubens +\w/;

export class CurrentNamespace implements vscode.Disposable {
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;
  /** It ends and returns with its cluster, like the kubeconfig. */
  #ofContext: string | undefined;
  /** The user has changed the setting since the context got its namespace. */
  #prefersSetting = false;
  /** By the URI of a file, an overlay or a folder. */
  #applied = new Map<string, string>();
  readonly #savedApplied: ClusterMemo<readonly [string, string]>;

  readonly onChange = this.#changes.event;

  constructor(lab: LabClient) {
    const memo = createMemo<string>(lab, 'namespace', ([saved, winner]) => this.#take(saved, winner === 'setting'));
    this.#savedApplied = createMemo<readonly [string, string]>(lab, 'fileNamespaces', (saved) => {
      // A URI has several spellings, and only today's one finds the entry.
      const entries = saved.map(([uri, namespace]) => [String(vscode.Uri.parse(uri)), namespace] as const);
      this.#applied = new Map([...entries, ...this.#applied]);
      this.#changes.fire();
    });
    this.#subscriptions = vscode.Disposable.from(
      this.#savedApplied,
      lab.onState((state) => state === null && this.#applied.clear()),
      // The next new file gets the same name.
      vscode.workspace.onDidCloseTextDocument(
        ({ uri }) => uri.scheme === 'untitled' && this.#applied.delete(String(uri)),
      ),
      memo,
      lab.onNewCluster(() => this.#take(undefined)),
      lab.onState((state) => state === null && this.#take(undefined)),
      lab.onTerminal(({ change }) => {
        if (change.type !== 'line' || lab.hasExam) return;
        // A kubeconfig that merely spells out `default` is no choice.
        const isSame = (change.namespace ?? 'default') === (this.#ofContext ?? 'default');
        if (isSame && !(change.exitCode === 0 && CHOOSES_NAMESPACE.test(change.line))) return;
        memo.save(change.namespace === undefined ? [] : [change.namespace]);
        this.#take(change.namespace);
      }),
      vscode.workspace.onDidChangeConfiguration((change) => {
        if (!change.affectsConfiguration('kubelab.namespace')) return;
        if (this.#ofContext !== undefined) memo.save([this.#ofContext, 'setting']);
        this.#prefersSetting = true;
        this.#changes.fire();
      }),
    );
  }

  get name(): string {
    return (
      (this.#prefersSetting ? undefined : this.#ofContext) ??
      readSetting(vscode.workspace.getConfiguration(), 'kubelab.namespace')
    );
  }

  /** A new file follows the folder that was applied. */
  of(uri: vscode.Uri | undefined): string {
    for (let key = uri?.toString() ?? ''; key !== ''; key = key.slice(0, Math.max(0, key.lastIndexOf('/')))) {
      const namespace = this.#applied.get(key);
      if (namespace !== undefined) return namespace;
    }
    return this.name;
  }

  wasApplied(uri: vscode.Uri): boolean {
    return this.#applied.has(String(uri));
  }

  noteApplied(uris: readonly vscode.Uri[], namespace: string): void {
    const hasMoved = uris.some((uri) => this.of(uri) !== namespace);
    for (const uri of uris) this.#applied.set(String(uri), namespace);
    this.#savedApplied.save([...this.#applied]);
    if (hasMoved) this.#changes.fire();
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #take(name: string | undefined, prefersSetting = false): void {
    if (name === this.#ofContext && prefersSetting === this.#prefersSetting) return;
    [this.#ofContext, this.#prefersSetting] = [name, prefersSetting];
    this.#changes.fire();
  }
}
