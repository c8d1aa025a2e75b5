// The inside of a node at one moment: its programs, the calls that build one pod, its kernel and its capacity. Plain
// data.
import type { Look } from '../../diagram-types.ts';
import type { LiveState } from '../../legend/states.ts';
import type { BoxBase } from '../box-types.ts';
import type { Lanes, Said } from '../lane-types.ts';

export type ProgramState = 'running' | 'paused' | 'stopped';
export type BuildStep = 'sandbox' | 'address' | 'image' | 'process';
/** `skipped`: the pod uses the node's network, or the image was there. `open`: no record says that it has begun. */
export type StepState = 'open' | 'running' | 'done' | 'skipped' | 'failed';

export interface NodePod {
  /** `namespace/name` */
  readonly key: string;
  readonly name: string;
  readonly look: Look | undefined;
  /** As `kubectl get pods` prints it. */
  readonly status: string;
  readonly state: LiveState;
  /** Its machine is off, whatever its status says. */
  readonly isLost: boolean;
  readonly isAssumed: boolean;
  /** Its request: `0.1`. */
  readonly cpu: string | undefined;
  readonly ip: string;
  /** It has an address of its own, and a sandbox. */
  readonly isOnBridge: boolean;
}

/**
 * Requests against what the node can allocate, as in `kubectl describe node`. CPU is in thousandths, memory in bytes.
 */
export interface Capacity {
  readonly resource: 'cpu' | 'memory';
  readonly requested: number;
  readonly allocatable: number;
  /** One for each colour. */
  readonly shares: readonly { readonly colour: Look['colour'] | undefined; readonly amount: number }[];
}

export interface ServiceRules {
  readonly mode: 'iptables' | 'ipvs' | 'nftables';
  readonly services: number;
  readonly example: { readonly service: string; readonly address: string; readonly endpoints: number } | undefined;
}

export interface NodeBox extends BoxBase {
  readonly kind: 'node';
  readonly status: Said;
  readonly isOff: boolean;
  /** Why the kubelet hears nothing from the API server. */
  readonly silence: 'api-down' | 'unplugged' | undefined;
  /** Empty for a machine that has not joined. */
  readonly capacity: readonly Capacity[];
  readonly kubelet: ProgramState;
  readonly proxy: ProgramState;
  readonly runtime: {
    readonly product: 'containerd' | 'cri-o' | 'docker';
    readonly state: ProgramState;
    /** What starts the followed pod's processes: `runc`, `crun`, or the handler of its RuntimeClass. */
    readonly handler: string;
  };
  /** The type of the CNI plugin, if one is installed. */
  readonly plugin: string | undefined;
  readonly podRange: string;
  readonly rules: ServiceRules | 'none' | 'unrecorded';
  /** The followed pod, and the few after it. */
  readonly pods: readonly NodePod[];
  readonly podCount: number;
  /** The workloads of those pods whose programs the simulation does not know. */
  readonly assumedPrograms?: readonly string[] | undefined;
  readonly steps: Readonly<Record<BuildStep, StepState>>;
  /** The step of the latest call. */
  readonly lit: BuildStep | undefined;
  readonly lanes: Lanes;
}
