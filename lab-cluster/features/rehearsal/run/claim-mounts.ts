// Compares the claims that two pods mount, for data that no marker file can follow.
import type { Pod } from '../../../api/core/pod/types.ts';

export interface ClaimMount {
  readonly container: string;
  readonly mountPath: string;
  readonly claim: string | undefined;
  readonly subPath: string;
}

export function writableClaimsOf(pod: Pod): readonly ClaimMount[] {
  return mountsOfPod(pod).filter(({ claim, isReadOnly }) => claim !== undefined && !isReadOnly);
}

/** The claim may move to another path, unless another volume takes its place. */
export function stillMounts(pod: Pod, old: ClaimMount): boolean {
  const mounts = mountsOfPod(pod);
  const inPlace = mounts.filter(({ container, mountPath }) => container === old.container && mountPath === old.mountPath);
  return (inPlace.length > 0 ? inPlace : mounts).some(({ claim, subPath }) => claim === old.claim && subPath === old.subPath);
}

function mountsOfPod({ spec }: Pod): readonly (ClaimMount & { readonly isReadOnly: boolean })[] {
  return spec.containers.flatMap(({ name: container, volumeMounts = [] }) =>
    volumeMounts.map(({ name, mountPath, subPath, subPathExpr, readOnly }) => ({
      container,
      mountPath,
      claim: spec.volumes?.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName,
      subPath: subPath ?? subPathExpr ?? '',
      isReadOnly: readOnly === true,
    })),
  );
}
