// Knows on which ports of this computer the cluster's Services are. The worker of the cluster opens these ports.
import type { ServicePort } from '../../lab-cluster/host/protocol.ts';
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
    return this.#ports.filter(({ service }) => service === key).map(({ local }) => local);
  }

  /** Call this also when the user begins to trust the folder. */
  openPorts(): void {
    // Without a cluster there is nothing to open. The next one opens its ports itself.
    if (this.#isTrusted()) this.#lab.call('reachServices', { on: true }).catch(() => undefined);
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

/** `:8080` for `http://127.0.0.1:8080`. */
export function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':'));
}
