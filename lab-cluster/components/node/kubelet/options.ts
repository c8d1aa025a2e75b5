// The start options of a kubelet: what its machine gives it, and what it adds from its flags and files.
import type { Transport } from '../../client/client.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context } from '../../../base/sim/sim.ts';
import type { Network } from '../../../unix/network.ts';
import type { NodeDriver } from '../storage-driver.ts';
import type { NodeTaint } from './settings.ts';

export interface KubeletOptions {
  readonly nodeName: string;
  readonly transport: Transport;
  /** The path of the program, then its flags. */
  readonly argv: readonly string[];
  /** Ends the process. systemd starts it again. */
  readonly exit: (code: number, ctx: Context) => void;
  /** Address of the node's container runtime. */
  readonly runtimeAddress: string;
  /** Where the machine differs from the usual size. */
  readonly capacity?: { readonly cpu?: string; readonly memory?: string };
  /** The network of the node, for requests of the kubelet itself. */
  readonly network?: (cause: Context) => Network;
  /** The machine of the node with this name or address, if this machine reaches it. */
  readonly reach?: (host: string) => Machine | undefined;
  /** Labels that the provider gives the node: zone, role. */
  readonly labels?: Readonly<Record<string, string>>;
  /** `--node-labels`. Only a new Node gets them. */
  readonly registerLabels?: Readonly<Record<string, string>>;
  /** The settings of its files and flags. Undefined if they are as installed. */
  readonly givenFields?: Readonly<Record<string, unknown>> | undefined;
  readonly taints?: readonly NodeTaint[];
  /** That of its program. Default: the release of the cluster. */
  readonly version?: string;
  /** False if its `clientCAFile` lacks the cluster's authority. */
  readonly trustsApiServer?: boolean;
  /** The node's id at the cloud provider, if the cluster has one. */
  readonly providerId?: string;
  /** The storage drivers that are installed on the node. */
  readonly storageDrivers?: readonly NodeDriver[];
}
