// Follows whether the node can give pods a network: its plugin has a configuration, and addresses.
import type { Context, Sim } from '../../../base/sim/sim.ts';
import { flannelRange, hasAgent, readCniConfiguration } from '../cni-files.ts';
import { recordPlugin } from '../plugin-history.ts';

/** The kernel slot in which the network plugin finds the node's range of pod addresses. */
const POD_CIDR_SLOT = 'podCidr';
/** The disk slot with the same range. Saved clusters have it under this name. */
const POD_CIDR_RECORD = '/etc/cni/net.d/10-bridge.conflist';

export class PodNetworkState {
  isReady = false;
  readonly #sim: Sim;
  readonly #onChange: (ctx: Context) => void;

  constructor(sim: Sim, onChange: (ctx: Context) => void) {
    const { disk, kernel } = sim.machine;
    this.#sim = sim;
    this.#onChange = onChange;
    if (disk.has(POD_CIDR_RECORD) && !kernel.has(POD_CIDR_SLOT)) kernel.set(POD_CIDR_SLOT, disk.get(POD_CIDR_RECORD));
    this.isReady = this.#look();
  }

  /** Takes the `podCIDR` of the Node. */
  setRange(range: string | undefined, ctx: Context): void {
    const { disk, kernel } = this.#sim.machine;
    if (range === undefined || range === '' || kernel.has(POD_CIDR_SLOT)) return;
    kernel.set(POD_CIDR_SLOT, range);
    disk.set(POD_CIDR_RECORD, range);
    this.check(ctx);
  }

  /**
   * Simplified: the kubelet checks with each status of its node and each event of a container. Upstream asks the
   * runtime every 5 s.
   */
  check(ctx: Context): void {
    if (this.#look() === this.isReady) return;
    this.isReady = !this.isReady;
    this.#onChange(ctx);
  }

  #look(): boolean {
    const { kernel } = this.#sim.machine;
    const found = readCniConfiguration(this.#sim.machine);
    recordPlugin(this.#sim, found?.types[0]);
    const range = kernel.has(POD_CIDR_SLOT) ? undefined : (found?.subnet ?? this.#rangeOfAgent(found?.types[0]));
    if (range !== undefined) kernel.set(POD_CIDR_SLOT, range);
    return found !== undefined && (hasAgent(found) || kernel.has(POD_CIDR_SLOT));
  }

  #rangeOfAgent(plugin: string | undefined): string | undefined {
    return plugin === 'flannel' ? flannelRange(this.#sim.machine) : undefined;
  }
}
