// The forwarded ports of this window, with their item in the status bar. They end with the cluster.
import { vscode } from '../vscode.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { type ForwardTarget, PortForward } from './port-forward.ts';

export class Forwards implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #log: (line: string) => void;
  readonly #item = vscode.window.createStatusBarItem('kubelab.forwards', vscode.StatusBarAlignment.Left, 8);
  readonly #subscription: { dispose(): void };
  readonly #open = new Set<PortForward>();

  constructor(lab: LabClient, log: (line: string) => void) {
    this.#lab = lab;
    this.#log = log;
    this.#item.name = 'Kubelab: forwarded ports';
    this.#item.command = 'kubelab.showForwards';
    this.#subscription = lab.onState((state) => {
      if (state === null) this.#stopAll();
    });
  }

  get list(): readonly PortForward[] {
    return [...this.#open];
  }

  /** Returns the open forward to the same target, if there is one. */
  async start(target: ForwardTarget): Promise<PortForward> {
    const known = this.list.find((forward) => forward.target.name === target.name);
    if (known !== undefined) return known;
    const forward = new PortForward(this.#lab, target, (problem) => {
      this.#log(`${target.name}: ${problem}`);
      void vscode.window.setStatusBarMessage(`$(warning) ${target.name}: ${problem}`, 8000);
    });
    await forward.listen();
    this.#open.add(forward);
    this.#update();
    return forward;
  }

  stop(forward: PortForward): void {
    forward.close();
    this.#open.delete(forward);
    this.#update();
  }

  dispose(): void {
    this.#stopAll();
    this.#subscription.dispose();
    this.#item.dispose();
  }

  #stopAll(): void {
    for (const forward of this.list) this.stop(forward);
  }

  #update(): void {
    const [first, ...others] = this.list;
    if (first === undefined) return this.#item.hide();
    this.#item.text = `$(radio-tower) ${others.length === 0 ? first.target.name : `${others.length + 1} forwarded ports`}`;
    const lines = this.list.map(({ address, target }) => `${address} is forwarded to ${target.name}`);
    this.#item.tooltip = [...lines, 'Click to open or stop a forwarded port.'].join('\n');
    this.#item.show();
  }
}
