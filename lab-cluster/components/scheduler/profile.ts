// A profile: the plugins that schedule the pods with one schedulerName. Models KubeSchedulerProfile of
// pkg/scheduler/apis/config.
import type { SchedulerPlugin } from './framework.ts';
import { createPlugins } from './registry.ts';

export interface Profile {
  readonly schedulerName: string;
  /** In the order in which they filter. */
  readonly plugins: readonly SchedulerPlugin[];
  /** The share of feasible nodes that ends a search. Undefined for a share that falls with the size of the cluster. */
  readonly percentageOfNodesToScore?: number;
  /** Whether a pod may evict others. The default is true. */
  readonly preempts?: boolean;
}

export const defaultProfile: Profile = { schedulerName: 'default-scheduler', plugins: createPlugins() };
