// One run of a container, as its runtime has seen it. The record grows in place, within limits.
import type { Micros, SpanId } from '../../../base/sim/sim.ts';
import type { UsageMeter } from '../../../unix/system/usage-meter.ts';
import type { Unsimulated } from '../../../unix/unsimulated.ts';
import type { Sample } from '../samples.ts';
import type { ContainerRecord } from './container-table.ts';
import type { CriSandbox } from './cri.ts';
import type { RuntimeProduct } from './products/product.ts';

export interface RunRecord {
  readonly kind: 'run';
  readonly name: string;
  readonly atUs: Micros;
  /** As it was created. Its variables include the values of Secrets, so readers must not pass it on. */
  readonly container: ContainerRecord;
  readonly sandbox: CriSandbox;
  readonly product: RuntimeProduct;
  readonly nodePid: number | undefined;
  readonly pausePid: number | undefined;
  /** Its process never began. */
  startFailure?: { readonly exitCode: number; readonly reason: string };
  /** The end of its log, kept when a failed container is removed. */
  lastLines?: readonly string[];
  /** In bytes. */
  readonly memory: Sample<number>[];
  /** These are undefined until the container has processes. */
  cpu: UsageMeter | undefined;
  throttled: UsageMeter | undefined;
  pid: number | undefined;
  unsimulated: readonly Unsimulated[] | undefined;
  sockets: SocketRecord[] | undefined;
  /** Sockets that closed earlier are forgotten. */
  socketsSinceUs?: Micros | undefined;
  probePlan?: ProbePlan;
  /** What a load is assumed to cost, in addition to `cpu`. */
  assumedCpu?: UsageMeter;
  /**
   * Its programs or probes looked at a file that a user had changed outside the volumes. A restart undoes that change.
   */
  hasSeenUserEdit?: true;
  /** The first few paths that a user's commands have tried to change. */
  userPaths?: { readonly path: string; readonly span: SpanId }[];
}

/** When each probe begins next. With ticks, a slow probe does not delay the following ones. */
export interface ProbePlan {
  readonly hasTicks: boolean;
  startup?: Micros;
  readiness?: Micros;
  liveness?: Micros;
}

interface SocketRecord {
  readonly ports: readonly number[];
  readonly loopbackPorts: readonly number[];
  readonly protocol: 'TCP' | 'UDP';
  readonly fromUs: Micros;
  untilUs: Micros | undefined;
}
