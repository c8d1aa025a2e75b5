// The volumes that the kubelet mounts for a pod. Models GetPodVolumeNames of pkg/volume/util.
import type { Volume } from './spec/volume.ts';
import type { Pod } from './types.ts';
import type { Container } from './spec/container.ts';

/**
 * Leaves out volumes that no container names. The pod starts without them, even if their ConfigMap or Secret is
 * missing.
 */
export function usedVolumes({
  spec: { volumes = [], containers, initContainers, ephemeralContainers },
}: Pod): readonly Volume[] {
  return volumes.filter((volume) => {
    const isIt = ({ name }: { readonly name: string }): boolean => name === volume.name;
    const uses = ({ volumeMounts, volumeDevices }: Container): boolean =>
      volumeMounts?.some(isIt) === true || volumeDevices?.some(isIt) === true;
    return containers.some(uses) || initContainers?.some(uses) || ephemeralContainers?.some(uses);
  });
}
