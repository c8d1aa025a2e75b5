// Whether a lab may open ports of this computer, and the ports that it has open for Services.
import type { Cluster } from '../index.ts';
import type { ListenLocally } from './gateway.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';
import { ServicePorts } from './service-ports.ts';

export class LocalPorts implements LabFeature {
  /** The names of the editor's proxy, under which browsers may use the ports. */
  readonly browserHosts = new Set<string>();
  /** The Services that the user has opened, as `namespace/name`. */
  readonly openedServices = new Set<string>();
  readonly #assigned = new Map<string, number>();
  readonly #lab: Lab;
  #open: { readonly listen: ListenLocally; readonly services: ServicePorts } | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** Undefined while the lab must not or cannot open ports. */
  get open(): { readonly listen: ListenLocally; readonly services: ServicePorts } | undefined {
    return this.#open;
  }

  /**
   * Makes the cluster's Services available on ports of this computer, or ends that. With `onDemand`, only the opened
   * ones.
   */
  reachServices(on: boolean, { onDemand = false } = {}): void {
    this.#open?.services.close();
    this.#open = undefined;
    const { extras, gateway, post, platform } = this.#lab;
    const listenLocally = extras.listen;
    if (!on || this.#lab.isIsolated || listenLocally === undefined) return;
    const listen: ListenLocally = (options) => listenLocally({ ...options, hosts: this.browserHosts });
    const isWanted = (service: string): boolean => !onDemand || this.openedServices.has(service);
    this.#open = {
      listen,
      services: new ServicePorts({
        listen,
        isWanted,
        visit: (visit, receiver) => gateway.visit(visit, receiver),
        post,
        platform,
        assigned: this.#assigned,
      }),
    };
  }

  /** The local port of each `namespace/name:port`. */
  save(): readonly (readonly [string, number])[] {
    return [...this.#assigned];
  }

  restore(ports: ReturnType<LocalPorts['save']>, opened: readonly string[]): void {
    for (const [key, port] of ports) this.#assigned.set(key, port);
    for (const service of opened) this.openedServices.add(service);
  }

  afterChange(cluster: Cluster): void {
    this.#open?.services.update(cluster);
  }
}
