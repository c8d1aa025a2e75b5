// What a preset decides about a new cluster: whether a cloud provider is there, and whether the control plane is a node
// of its own.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Addon } from '../../components/addons/addon.ts';
import type { KubeletOptions } from '../../components/node/kubelet/options.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { LocalCluster } from './local-cluster.ts';

export interface Preset {
  readonly name: string;
  /** One line, for the choice in the editor and the usage of the command. */
  readonly summary: string;
  /**
   * The provider has load balancers and disks, and the cluster has the controllers for them, with a default
   * StorageClass.
   */
  readonly hasCloud: boolean;
  /** What runs in kube-system of a new cluster. */
  readonly addons: (release: Release) => readonly Addon[];
  /** Absent: a provider runs the control plane, so it is no node of the cluster. */
  readonly controlPlane?: ControlPlaneNode;
  /** The machines have only their packages. Users run kubeadm, which also installs the add-ons. */
  readonly isBare?: boolean;
  /**
   * The number of control-plane nodes behind a load balancer in a new cluster. Absent: one machine, without a load
   * balancer.
   */
  readonly controlPlaneNodes?: number;
  /** The number of etcd members on machines of their own. Absent: each machine of the control plane has one. */
  readonly etcdMembers?: number;
  /** The number of workers, unless the user chooses one. */
  readonly workers?: number;
  /** Absent: `control-plane`, `node-1` and so on. A worker's name ends with its number. */
  readonly names?: { readonly controlPlane: string; readonly worker: (number: number) => string };
  /** The default StorageClass is `local-path`. Its provisioner loads on first use, so it is not among `addons`. */
  readonly hasLocalPath?: boolean;
  /**
   * The terminal's connections start on the control-plane node. Simplified: its files and processes are still the
   * computer's.
   */
  readonly connectsFromControlPlane?: boolean;
  /** minikube or kind has made the cluster, and names its nodes. */
  readonly local?: LocalCluster;
}

/** The node on a machine of the control plane. */
export interface ControlPlaneNode {
  readonly taints: NonNullable<KubeletOptions['taints']>;
  /** The labels that the installer sets, because a kubelet may not give them to its own node. */
  readonly labels: Readonly<Record<string, string>>;
  /** The files of the machine that the installer writes, by their absolute path. `etcd`: the machines with a member. */
  files(machine: Machine, etcd: readonly Machine[]): Readonly<Record<string, string>>;
  /** The images that the installer has pulled. */
  readonly images: (release: Release) => readonly string[];
}
