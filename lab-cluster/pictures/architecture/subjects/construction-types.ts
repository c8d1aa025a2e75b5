// A cluster that the user builds on bare machines, while one of its parts does not run yet.

/**
 * In the order in which a Deployment needs them: a network plugin needs kube-proxy. `kubelet` is that of a node that
 * accepts pods.
 */
export const BUILD_PARTS = [
  'etcd',
  'api',
  'controllers',
  'scheduler',
  'kubelet',
  'proxy',
  'network',
  'dns',
  'balancer',
] as const;

export type BuildPart = (typeof BUILD_PARTS)[number];

/** Pods can run without these. */
export const OF_TRAFFIC: readonly BuildPart[] = ['proxy', 'dns', 'balancer'];

/** `starting`: it has been added, and does not work yet. */
export type PartState = 'absent' | 'starting' | 'running';

/** How far the user's first Deployment has come. Objects are named `plural/namespace/name`. */
export interface Chain {
  readonly deployment: string;
  readonly wanted: number;
  readonly replicaSet: string | undefined;
  /** The number of its pods, of those with a node, and of those that are ready. */
  readonly pods: number;
  readonly placed: number;
  readonly ready: number;
  /** Why the scheduler has found no node. Empty if it has not tried. */
  readonly refusal: string;
  /** One that selects its pods. */
  readonly service: ChainService | undefined;
}

export interface ChainService {
  readonly object: string;
  readonly clusterIp: string;
  readonly readyEndpoints: number;
  readonly wantsBalancer: boolean;
  readonly externalIp: string | undefined;
}

export interface Construction {
  readonly kind: 'construction';
  readonly key: '';
  readonly parts: Readonly<Record<BuildPart, PartState>>;
  /** All parts but the load balancer, which is needed only while the chain's Service waits for an external address. */
  readonly needed: readonly BuildPart[];
  /** The number of needed parts that are not absent. */
  readonly added: number;
  /** The first needed part that does not run. */
  readonly missing: BuildPart;
  /** The lines for the user's terminal that add the missing part. Empty while it starts. */
  readonly commands: readonly string[];
  /** The machine whose socket stands for a missing part of the nodes. */
  readonly machine: string;
  /** The nodes that have a network for pods. */
  readonly networked: readonly string[];
  readonly chain: Chain | undefined;
}
