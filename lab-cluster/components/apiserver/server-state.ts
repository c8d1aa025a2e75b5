// The parts that one API server consists of. They are created at every start; only etcd and the disk keep data.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Micros, Sim } from '../../base/sim/sim.ts';
import type { Remotes } from './aggregation/remotes.ts';
import type { Authorizers } from './authz/authorize.ts';
import type { Loopback } from './admission/plugin.ts';
import type { PluginChain } from './admission/plugin-chain.ts';
import type { Auditor } from './audit/audit.ts';
import type { Metrics } from './monitoring/metrics.ts';
import type { ServiceAllocator } from './services/allocator.ts';
import type { InitialObject } from './bootstrap/initial-fairness.ts';
import type { Outbound } from './subresources/outbound.ts';
import type { EtcdClient } from './storage/etcd-client.ts';
import type { Storage } from './storage/storage.ts';
import type { TokenAuthority } from './authn/tokens.ts';
import type { WatchCache } from './storage/watch-cache.ts';
import type { Dial } from './webhooks/dial.ts';
import type { HookIndex } from './webhooks/hook-index.ts';
import type { Siblings } from './write/siblings.ts';
import type { CustomVersions } from './custom/versions.ts';
import type { ServerSettings } from './server-settings.ts';
import type { Encryption } from './storage/encryption.ts';

export interface Server {
  readonly sim: Sim;
  readonly startedUs: Micros;
  /** Whether other API servers use the same etcd. */
  readonly hasPeers: boolean;
  readonly etcd: EtcdClient;
  readonly storage: Storage;
  readonly cache: WatchCache;
  readonly versions: CustomVersions;
  readonly siblings: Siblings;
  /** The aggregated API servers. */
  readonly remotes: Remotes;
  readonly authorizers: Authorizers;
  readonly tokens: TokenAuthority;
  /** The PEM certificate of the authority that signs the certificates of clients. Empty if there is none. */
  readonly clientAuthority: () => string;
  readonly keySecret: string | undefined;
  readonly services: ServiceAllocator;
  readonly settings: ServerSettings;
  readonly release: Release;
  /** The tag of its image, if it runs in a pod. It may name a release that the lab does not simulate. */
  readonly imageTag: string | undefined;
  readonly plugins: PluginChain;
  readonly podLimit: number;
  readonly encryption: Encryption;
  readonly metrics: Metrics;
  readonly auditor: Auditor;
  /**
   * Logs reads outside simulated time. It has its own random numbers, so that such reads do not change the simulation.
   */
  readonly frozenAuditor: Auditor;
  /** Sends a request from the server to itself. It passes the same stages as any other request. */
  readonly ask: Loopback;
  /** Sends requests to servers in pods. */
  readonly outbound: Outbound;
  /** Sends requests to webhooks and aggregated servers. */
  readonly dial: Dial;
  readonly webhooks: HookIndex;
  /** Outside simulated time, the server reports each webhook here, and does not call it. */
  readonly skipWebhook?: (name: string) => void;
  /** What a new cluster has from its provider. */
  readonly providerObjects: readonly InitialObject[];
  /** True once the objects that every cluster has exist. */
  bootstrapped: boolean;
  /** True once the roles that every cluster has exist. Until then only the server itself is authorised. */
  rolesReady: boolean;
}
