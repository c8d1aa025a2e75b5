// The forwarded ports of this window. They stop and continue with the cluster.
import { vscode } from '../vscode.ts';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { type ClusterMemo, createMemo } from '../lab/cluster-memo.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { podOf } from './container-ref.ts';
import { type ForwardTarget, PortForward } from './port-forward.ts';
import { Emitter } from '../lab/emitter.ts';

interface ForwardOrder extends Omit<ForwardTarget, 'findPod'> {
  /** A pod, or an object that has pods. */
  readonly ref: ObjectRef;
  /** The port of this computer that it had before a reload. */
  readonly localPort?: number;
}

export class Forwards implements vscode.Disposable {
  readonly #lab: LabClient;
  readonly #log: (line: string) => void;
  readonly #changes = new Emitter<void>();
  readonly #subscription: { dispose(): void };
  readonly #open = new Map<PortForward, ForwardOrder>();
  readonly #api: KubeApi;
  readonly #memo: ClusterMemo<ForwardOrder>;

  readonly onChange = this.#changes.event;

  constructor(lab: LabClient, api: KubeApi, log: (line: string) => void) {
    this.#lab = lab;
    this.#log = log;
    this.#api = api;
    this.#memo = createMemo<ForwardOrder>(lab, 'forwards', async (orders) => {
      for (const order of orders)
        if (vscode.workspace.isTrusted && lab.isRunning && lab.state?.isIsolated !== true) await this.start(order);
    });
    this.#subscription = lab.onState((state) => {
      if (state === null) this.#stopAll();
    });
  }

  get list(): readonly PortForward[] {
    return [...this.#open.keys()];
  }

  /** Returns the open forward to the same target, if there is one. */
  async start(order: ForwardOrder): Promise<PortForward> {
    const findPod: ForwardTarget['findPod'] = async () => {
      const { metadata } = await podOf(this.#api, order.ref);
      return { namespace: metadata.namespace ?? '', pod: metadata.name };
    };
    const target = { name: order.name, port: order.port, findPod };
    const known = this.list.find((forward) => forward.target.name === target.name);
    if (known !== undefined) return known;
    const forward = new PortForward(this.#lab, target, (problem) => {
      this.#log(`${target.name}: ${problem}`);
      void vscode.window.setStatusBarMessage(`$(warning) ${target.name}: ${problem}`, 8000);
    });
    await forward.listen(order.localPort === undefined ? [] : [order.localPort]);
    this.#open.set(forward, { ...order, localPort: forward.localPort });
    this.#memo.save([...this.#open.values()]);
    this.#changes.fire();
    return forward;
  }

  stop(forward: PortForward): void {
    forward.close();
    this.#open.delete(forward);
    this.#memo.save([...this.#open.values()]);
    this.#changes.fire();
  }

  dispose(): void {
    this.#stopAll();
    this.#subscription.dispose();
    this.#memo.dispose();
  }

  #stopAll(): void {
    for (const forward of this.list) forward.close();
    this.#open.clear();
    this.#changes.fire();
  }
}
