// The volumes that the kubelet mounts for a pod. Models GetPodVolumeNames of pkg/volume/util.
import type { Volume } from './spec/volume.ts';
import type { Pod } from './types.ts';

/** Leaves out volumes that no container names. The pod starts without them, even if their ConfigMap or Secret is missing. */
export function usedVolumes({ spec }: Pod): readonly Volume[] {
  const containers = [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
  const uses = containers.flatMap(({ volumeMounts = [], volumeDevices = [] }) => [...volumeMounts, ...volumeDevices]);
  return (spec.volumes ?? []).filter((volume) => uses.some(({ name }) => name === volume.name));
}
