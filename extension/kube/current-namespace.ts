// The namespace of objects that name none. It is that of the setting or of the terminal's kubectl context, whichever changed last.
import { vscode } from '../vscode.ts';
import { createMemo } from '../lab/cluster-memo.ts';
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

  readonly onChange = this.#changes.event;

  constructor(lab: LabClient) {
    const memo = createMemo<string>(lab, 'namespace', ([saved, winner]) => this.#take(saved, winner === 'setting'));
    this.#subscriptions = vscode.Disposable.from(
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
    return (this.#prefersSetting ? undefined : this.#ofContext) ?? readSetting(vscode.workspace.getConfiguration(), 'kubelab.namespace');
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
