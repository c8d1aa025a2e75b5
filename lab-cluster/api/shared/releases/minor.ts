// Defines the table of a minor release of Kubernetes. A table lists only what differs from the one before it.

export type GateStage = 'alpha' | 'beta' | 'stable' | 'deprecated';

export interface MinorTable<Change extends string = string> {
  /** For example `1.36`. */
  readonly minor: string;
  /**
   * The patch release that a new cluster gets. Never change it: saved disks are differences from the installed files.
   */
  readonly patch: number;
  /**
   * Simplified: all patch releases behave alike. Some are newer than `patch`, so that there is something to upgrade to.
   */
  readonly newestPatch: number;
  /** Whether our answers were compared with those of a real API server. */
  readonly isCompared: boolean;
  /**
   * Words such as `A:B,C`: a component does not start with A on, and B or C off. Gates that are locked on are left out.
   */
  readonly gateDependencies?: string;
  /** The tags that kubeadm installs. */
  readonly images: { readonly etcd: string; readonly coredns: string; readonly pause: string };
  /** The version of the package kubernetes-cni. */
  readonly cniPlugins: string;
  /**
   * New flags by program, new fields by kind of configuration, and new `controllers`. The words are those of the
   * components' own tables, which describe the oldest minor. `-name` removes one. New settings count as not simulated.
   */
  readonly settings?: Readonly<Record<string, string>>;
  /** `kubeadm upgrade` of this minor, and of no later one, takes them out of the kubelet's kubeadm-flags.env. */
  readonly staleKubeletFlags?: readonly string[];
  /** Names of feature gates, separated by spaces. The feature of a removed gate stays as it last was. */
  readonly gates: Readonly<Partial<Record<`${GateStage} ${'on' | 'off'}${'' | ' locked'}` | 'removed', string>>>;
  /** Our names for changes that have no gate. They hold in all later releases. */
  readonly changes: readonly Change[];
}

export function defineMinor<const Change extends string = never>(table: MinorTable<Change>): MinorTable<Change> {
  return table;
}
