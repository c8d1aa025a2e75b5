// What the parts of the scheduler share.
import type { Pod } from '../../api/core/pod/types.ts';
import type { PodDisruptionBudget } from '../../api/policy/pod-disruption-budget/kind.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';
import type { Client } from '../client/client.ts';
import type { SeriesRecorder } from '../client/series-recorder.ts';
import type { Sim } from '../../base/sim/sim.ts';
import type { SchedulerCache } from './cache.ts';
import type { Claims } from './claims.ts';
import type { DeviceCache } from './devices/device-cache.ts';
import type { Profile } from './profile.ts';
import type { SchedulingQueue } from './queue.ts';
import type { Siblings } from './siblings.ts';
import type { TemplateMemos } from './template-memo.ts';

export interface SchedulerState {
  readonly sim: Sim;
  readonly client: Client;
  readonly cache: SchedulerCache;
  readonly queue: SchedulingQueue;
  readonly siblings: Siblings;
  readonly claims: Claims;
  readonly devices: DeviceCache;
  readonly memos: TemplateMemos;
  /** The profile for a pod's schedulerName. Undefined if another scheduler is responsible. */
  readonly profileOf: (pod: Pod) => Profile | undefined;
  /** Records events in the name of the pod's profile. */
  readonly recorderOf: (pod: Pod) => SeriesRecorder;
  namespaces: ReadonlyMap<string, Labels>;
  budgets: readonly PodDisruptionBudget[];
  /** The informer's version of a pod, by `namespace/name`. */
  known: (key: string) => Pod | undefined;
  /** The index of the node where the next search starts. */
  nextStart: number;
}
