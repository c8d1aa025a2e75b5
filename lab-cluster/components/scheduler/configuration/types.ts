// The fields of a KubeSchedulerConfiguration that have an effect. Models
// staging/src/k8s.io/kube-scheduler/config/v1/types.go.
import type { InterPodAffinityArgs } from '../plugins/inter-pod-affinity.ts';
import type { NodeAffinityArgs } from '../plugins/node-affinity.ts';
import type { NodeResourcesFitArgs } from '../plugins/node-resources-fit.ts';
import type { PodTopologySpreadArgs } from '../plugins/pod-topology-spread.ts';

/** The points at which a plugin takes part in scheduling, in the order in which the real scheduler checks them. */
export const POINTS = [
  'preFilter',
  'filter',
  'postFilter',
  'reserve',
  'preScore',
  'score',
  'preBind',
  'bind',
  'postBind',
  'permit',
  'preEnqueue',
  'queueSort',
] as const;

export type Point = (typeof POINTS)[number];

export interface PluginChoice {
  readonly name: string;
  readonly weight?: number;
}

export interface PluginSet {
  readonly enabled?: readonly PluginChoice[];
  readonly disabled?: readonly PluginChoice[];
}

/** `multiPoint` enables or disables a plugin at all its points. */
export type PluginSets = Readonly<Partial<Record<Point | 'multiPoint', PluginSet>>>;

/** The settings of any plugin. No two plugins have a setting of the same name. */
export type AnyArgs = InterPodAffinityArgs & NodeAffinityArgs & NodeResourcesFitArgs & PodTopologySpreadArgs;

export interface PluginConfig {
  readonly name: string;
  readonly args?: AnyArgs;
}

export interface ProfileConfiguration {
  readonly schedulerName?: string;
  readonly percentageOfNodesToScore?: number;
  readonly plugins?: PluginSets;
  readonly pluginConfig?: readonly PluginConfig[];
}

export interface SchedulerConfiguration {
  readonly apiVersion: string;
  readonly kind: string;
  readonly parallelism?: number;
  readonly percentageOfNodesToScore?: number;
  readonly podInitialBackoffSeconds?: number;
  readonly podMaxBackoffSeconds?: number;
  readonly profiles?: readonly ProfileConfiguration[];
}
