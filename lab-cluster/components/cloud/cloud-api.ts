// The API of the simulated cloud provider: load balancers and disks, identified by name. It uses none of Kubernetes'
// types.

/** Network address of the provider's API. */
export const cloudAddress = 'cloud-api:443';

/**
 * The slot in the kernel state of the machine `cloud` that holds the load balancers: a `Map<string, LoadBalancer>` by
 * name.
 */
export const loadBalancersSlot = 'load-balancers';

export interface LoadBalancerPort {
  /** The port to which clients outside the cluster connect. */
  readonly port: number;
  /** The port of every node to which the load balancer forwards. */
  readonly nodePort: number;
  readonly protocol: 'TCP' | 'UDP' | 'SCTP';
}

/** What a load balancer does besides forwarding. */
export interface BalancerLimits {
  /** The port on which nodes say whether they have pods of the Service. Absent: every node can forward to them. */
  readonly healthCheckPort?: number;
  /** The ranges of clients that it accepts. Absent: all. */
  readonly sourceRanges?: readonly string[];
}

/** A running load balancer. It forwards connections to `ip:port` to the `nodePort` of one of the nodes. */
export interface LoadBalancer extends BalancerLimits {
  readonly name: string;
  readonly ip: string;
  readonly ports: readonly LoadBalancerPort[];
  /** Addresses of the nodes, sorted. */
  readonly nodes: readonly string[];
}

export type CloudRequest =
  | {
      readonly do: 'ensure';
      readonly name: string;
      readonly ports: readonly LoadBalancerPort[];
      readonly nodes: readonly string[];
      readonly ip?: string;
      readonly limits?: BalancerLimits;
    }
  | { readonly do: 'get'; readonly name: string }
  | { readonly do: 'update'; readonly name: string; readonly nodes: readonly string[] }
  | { readonly do: 'delete'; readonly name: string }
  | DiskRequest
  | FleetRequest;

export type CloudAnswer =
  | {
      readonly ok: true;
      readonly loadBalancer?: LoadBalancer;
      readonly disk?: DiskFacts;
      readonly group?: GroupFacts;
      readonly exists?: boolean;
    }
  | { readonly ok: false; readonly message: string };

/** `name` is that of the group, or of the machine to find. */
export type FleetRequest =
  | { readonly do: 'get-group'; readonly name: string }
  | { readonly do: 'grow-group'; readonly name: string; readonly by: number }
  | { readonly do: 'remove-machine'; readonly name: string; readonly machine: string }
  | { readonly do: 'find-machine'; readonly name: string };

export interface GroupFacts {
  readonly machines: readonly string[];
  /** Those that were ordered and have not started yet. */
  readonly starting: readonly string[];
}

export type DiskRequest =
  | {
      readonly do: 'create-disk';
      readonly name: string;
      readonly sizeBytes: number;
      readonly zone: string;
      readonly source?: string;
    }
  | { readonly do: 'delete-disk'; readonly name: string }
  | { readonly do: 'resize-disk'; readonly name: string; readonly sizeBytes: number }
  | { readonly do: 'attach-disk' | 'detach-disk'; readonly name: string; readonly machine: string };

export interface DiskFacts {
  readonly name: string;
  readonly sizeBytes: number;
  /** Where it is: a zone, or a region if each zone has a copy. */
  readonly zone: string;
  /** The machines that have the disk. */
  readonly attachedTo: readonly string[];
}
