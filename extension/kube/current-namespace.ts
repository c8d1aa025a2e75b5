// The namespace of objects that name none. Apply follows the context of the terminal's kubectl, and otherwise the setting.
import { vscode } from '../vscode.ts';
import { createMemo } from '../lab/cluster-memo.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { readSetting } from '../settings.ts';

export class CurrentNamespace implements vscode.Disposable {
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: vscode.Disposable;
  /** It ends and returns with its cluster, like the kubeconfig. */
  #ofContext: string | undefined;

  readonly onChange = this.#changes.event;

  constructor(lab: LabClient) {
    const memo = createMemo<string>(lab, 'namespace', ([saved]) => this.#take(saved));
    this.#subscriptions = vscode.Disposable.from(
      memo,
      lab.onNewCluster(() => this.#take(undefined)),
      lab.onState((state) => state === null && this.#take(undefined)),
      lab.onTerminal(({ change }) => {
        if (change.type !== 'line' || change.namespace === this.#ofContext || lab.hasExam) return;
        memo.save(change.namespace === undefined ? [] : [change.namespace]);
        this.#take(change.namespace);
      }),
      vscode.workspace.onDidChangeConfiguration((change) => change.affectsConfiguration('kubelab.namespace') && this.#changes.fire()),
    );
  }

  get name(): string {
    return this.#ofContext ?? readSetting(vscode.workspace.getConfiguration(), 'kubelab.namespace');
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #take(name: string | undefined): void {
    if (name === this.#ofContext) return;
    this.#ofContext = name;
    this.#changes.fire();
  }
}
