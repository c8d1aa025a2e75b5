// Knows on which ports of this computer the cluster's Services are. The worker of the cluster opens these ports.
import { vscode } from '../vscode.ts';
import type { ServicePort } from '../../lab-cluster/host/protocol.ts';
import { readSetting } from '../settings.ts';
import { Emitter, type Subscription } from './emitter.ts';
import type { LabClient } from './lab-client.ts';

export class ServiceAddresses {
  readonly #lab: Pick<LabClient, 'call'>;
  readonly #isTrusted: () => boolean;
  readonly #changes = new Emitter<void>();
  readonly #subscriptions: readonly Subscription[];
  readonly #hosts = new Set<string>();
  #ports: readonly ServicePort[] = [];

  /** `isTrusted`: while the user does not trust the folder, no port is opened. */
  constructor(lab: Pick<LabClient, 'call' | 'onServices' | 'onNewCluster' | 'onState'>, isTrusted: () => boolean) {
    this.#lab = lab;
    this.#isTrusted = isTrusted;
    this.#subscriptions = [
      lab.onNewCluster(() => this.openPorts()),
      vscode.workspace.onDidChangeConfiguration(
        (change) => change.affectsConfiguration('kubelab.openServicePorts') && this.openPorts(),
      ),
      lab.onServices((ports) => this.#set(ports)),
      lab.onState((state) => {
        if (state === null && this.#ports.length > 0) this.#set([]);
      }),
    ];
  }

  get ports(): readonly ServicePort[] {
    return this.#ports;
  }

  readonly onChange = this.#changes.event;

  /** The addresses of a Service on this computer: `http://127.0.0.1:8080`. `key` is `namespace/name`. */
  of(key: string): readonly string[] {
    return this.#ports.filter(({ service, local }) => service === key && local !== '').map(({ local }) => local);
  }

  /** Returns the address on this computer. */
  async open({ service, port }: ServicePort): Promise<string> {
    await this.#lab.call('openService', { service });
    const local = this.#ports.find((each) => each.service === service && each.port === port)?.local ?? '';
    if (local === '') throw new Error(`No local port could be opened for Service ${service}.`);
    return local;
  }

  /** Call this also when the user begins to trust the folder. */
  openPorts(): void {
    const onDemand = readSetting(vscode.workspace.getConfiguration(), 'kubelab.openServicePorts') === 'onDemand';
    // Without a cluster there is nothing to open. The next one opens its ports itself.
    if (this.#isTrusted()) this.#lab.call('reachServices', { on: true, onDemand }).catch(() => undefined);
    for (const host of this.#hosts) void this.allowHost(host);
  }

  /** Lets browsers use the ports under the name of the editor's proxy, also those of later clusters. */
  async allowHost(host: string): Promise<void> {
    this.#hosts.add(host);
    await this.#lab.call('allowHost', { host }).catch(() => undefined);
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  #set(ports: readonly ServicePort[]): void {
    this.#ports = ports;
    this.#changes.fire();
  }
}
