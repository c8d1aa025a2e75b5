// The name of the PersistentVolumeClaim behind a pod's volume.
import type { KubeObject } from '../../shared/object/object.ts';
import type { Volume } from './spec/volume.ts';

/**
 * The claim of an ephemeral volume is created for the pod, and named after both. Undefined if the volume needs no
 * claim.
 */
export function claimNameOf({ metadata }: Pick<KubeObject, 'metadata'>, volume: Volume): string | undefined {
  return volume['ephemeral'] === undefined
    ? volume.persistentVolumeClaim?.claimName
    : `${metadata.name}-${volume.name}`;
}
