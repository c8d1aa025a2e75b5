// Translates what kubelets measured into the usage of containers and nodes. Models metrics-server's pkg/storage.
import type { ContainerUsage, KubeletUsage } from '../../../api/core/node/kubelet-usage.ts';
import type { ResourceList } from '../../../api/shared/quantities/resource-list.ts';
import type { Micros } from '../../../base/sim/sim.ts';

export interface Usage {
  readonly nanoCores: number;
  readonly kibibytes: number;
}

/** A younger container has no figures yet. Models `freshContainerMinMetricsResolution`. */
const MIN_AGE_US = 10_000_000;

/** The time over which the usage of a container is averaged. Undefined if that time is too short. */
export function windowOf({ startedAtUs }: ContainerUsage, { untilUs, windowUs }: KubeletUsage): Micros | undefined {
  const ageUs = untilUs - startedAtUs;
  return ageUs < MIN_AGE_US ? undefined : Math.min(ageUs, windowUs);
}

export function usageOf({ cpuUs, memoryBytes }: ContainerUsage, windowUs: Micros): Usage {
  return { nanoCores: Math.round((cpuUs * 1e9) / windowUs), kibibytes: Math.round(memoryBytes / 1024) };
}

/**
 * What a node's own processes use: the kubelet, the runtime, kube-proxy.
 * Simplified: the simulation does not measure them, so it is a number that changes a little over time.
 */
export function systemUsage(uid: string, { untilUs, windowUs }: KubeletUsage): Usage {
  return {
    nanoCores: Math.round(60_000_000 * (1 + share(`${uid}/${untilUs / windowUs}`))),
    kibibytes: Math.round(420 * 1024 * (1 + 0.2 * share(uid))),
  };
}

export function sumUsage(usages: readonly Usage[]): Usage {
  return usages.reduce(
    (sum, one) => ({ nanoCores: sum.nanoCores + one.nanoCores, kibibytes: sum.kibibytes + one.kibibytes }),
    {
      nanoCores: 0,
      kibibytes: 0,
    },
  );
}

export function usageList({ nanoCores, kibibytes }: Usage): ResourceList {
  return { cpu: nanoCores === 0 ? '0' : `${nanoCores}n`, memory: `${kibibytes}Ki` };
}

/** A number from 0 to 1 that is derived from a text. */
function share(text: string): number {
  let hash = 2_166_136_261;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 16_777_619);
  return ((hash ^ (hash >>> 15)) >>> 0) / 2 ** 32;
}
