// The options with which a cluster starts, and the checks for them.
import { isGateSwitches, VERSION_WORDS, versionIn } from '../../api/shared/releases/choice.ts';
import type { GateSwitches } from '../../api/shared/releases/release.ts';
import {
  type ImageDefinition,
  isNodeCpus,
  isNodeMemoryGi,
  isRuntimeName,
  MAX_NODE_CPUS,
  MAX_NODE_MEMORY_GI,
  MAX_POD_LIMIT,
  presetNamed,
  presets,
  type RuntimeName,
  runtimeNames,
} from '../../index.ts';
import {
  check,
  flag,
  isMap,
  isText,
  numberFrom,
  optional,
  type ParamsOf,
  speed,
  whole,
  wholeFrom,
  workers,
} from './checks.ts';
import { isLocalCluster, type LocalCluster } from '../../cluster/presets/local-cluster.ts';

const images = check<readonly ImageDefinition[]>(
  'a list of images',
  (value) => Array.isArray(value) && value.every((image) => isMap(image) && isText(image['repository'])),
);

const preset = check<string>(
  presets.map(({ name }) => name).join(' or '),
  (value) => isText(value) && presetNamed(value) !== undefined,
);
const runtime = check<RuntimeName>(`one of ${runtimeNames.join(', ')}`, isRuntimeName);
const etcdMembers = check<number>('1, 3 or 5', (value) => value === 1 || value === 3 || value === 5);

export const releaseParams = {
  kubernetes: optional(
    check<string>(`the text ${VERSION_WORDS}`, (value) => isText(value) && versionIn(value) !== undefined),
  ),
  featureGates: optional(check<GateSwitches>('a map from names of feature gates to true or false', isGateSwitches)),
};

export const params = {
  ...releaseParams,
  seed: optional(whole),
  /** The date at virtual instant 0, in milliseconds since 1970. */
  calendarMs: optional(numberFrom(0, 4_102_444_800_000, 'milliseconds since 1970')),
  /**
   * The date in the cluster follows that of the computer, so that clients compute correct ages. At ×1 or faster, it is
   * set forward after a pause, after the computer slept, and when the cluster was too slow. Overrides `calendarMs`.
   */
  timeOfDay: optional(flag),
  workers: optional(workers),
  /** The autoscaler may add workers up to this number. */
  maxWorkers: optional(workers),
  nodeCpus: optional(check<number>(`a whole number from 1 to ${MAX_NODE_CPUS}`, isNodeCpus)),
  nodeMemoryGi: optional(check<number>(`a number from 1 to ${MAX_NODE_MEMORY_GI}`, isNodeMemoryGi)),
  podLimit: optional(wholeFrom(1, MAX_POD_LIMIT, `a whole number from 1 to ${MAX_POD_LIMIT}`)),
  /** A second controller manager and scheduler stand by. */
  standby: optional(flag),
  /** The size of etcd's database at which it raises the alarm NOSPACE. */
  etcdQuotaBytes: optional(numberFrom(1, 1e12, 'a number of bytes')),
  /** Members of etcd on machines of their own. Default: as the preset has them. */
  etcdMembers: optional(etcdMembers),
  /** False: the API server does not compact etcd. */
  compaction: optional(flag),
  preset: optional(preset),
  local: optional(check<LocalCluster>('the description of a cluster of minikube or kind', isLocalCluster)),
  /** The container runtime of the workers. */
  runtime: optional(runtime),
  /** The user's own container images, as `readImageText` returns them. */
  images: optional(images),
  /** The memory for the past: old revisions, and the inputs for rewinds. */
  historyMegabytes: optional(wholeFrom(0, 16_384, 'a whole number from 0 to 16384')),
  speed: optional(speed),
  paused: optional(flag),
};

export type LabOptions = ParamsOf<typeof params>;
