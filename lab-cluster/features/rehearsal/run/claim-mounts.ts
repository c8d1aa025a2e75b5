// Compares the claims that two pods mount.
import { referenceExpander } from '../../../api/core/pod/expansion.ts';
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import type { Container, VolumeMount } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { parsePath, valueAt } from '../../../api/shared/schema/field-path.ts';
import { absolutePath, mountAt, mountsOf } from '../../../clients/application/hazards/reading/mounts.ts';
import { type Workload, workloadOf } from '../../../clients/application/workload.ts';
import type { DataFolder } from './symptom.ts';

export interface ClaimMount {
  readonly container: string;
  readonly at: string;
  readonly claim: string | undefined;
  /** The folder of the claim that is mounted, from `/`. */
  readonly subPath: string;
  readonly isReadOnly: boolean;
}

export interface FolderInPod {
  readonly pod: Pod;
  readonly data: DataFolder;
}

/** Those that hold one of the `marked` folders are left out. */
export function unmarkedClaimsOf(pod: Pod, marked: readonly DataFolder[]): readonly ClaimMount[] {
  const followed = marked.map((data) => mountOfData({ pod, data }));
  return mountsOfPod(pod)
    .filter(({ claim, isReadOnly }) => claim !== undefined && !isReadOnly)
    .filter(({ container, at }) => !followed.some((mount) => mount?.container === container && mount.at === at));
}

/** The claim may move to another path, unless another volume takes its place. It may change its container only if that one is gone. */
export function stillMounts(pod: Pod, oldPod: Pod, old: ClaimMount): boolean {
  const [names, oldNames] = [containerNames(pod), containerNames(oldPod)];
  const added = names.filter((name) => !oldNames.includes(name));
  const heirs = names.includes(old.container) ? [old.container] : added.length > 0 ? added : names;
  const mounts = mountsOfPod(pod).filter(({ container }) => heirs.includes(container));
  const inPlace = mounts.filter(({ at }) => at === old.at);
  return (inPlace.length > 0 ? inPlace : mounts).some(({ claim, subPath }) => claim === old.claim && subPath === old.subPath);
}

/** The claim, if both data folders are the same folder of it. */
export function commonClaim(before: FolderInPod, after: FolderInPod): string | undefined {
  const [first, second] = [before, after].map((each) => {
    const mount = mountOfData(each);
    return mount && { claim: mount.claim, folder: absolutePath(`${mount.subPath}/${each.data.folder.slice(mount.at.length)}`) };
  });
  return first?.claim === second?.claim && first?.folder === second?.folder ? first?.claim : undefined;
}

function mountOfData({ pod, data }: FolderInPod): ClaimMount | undefined {
  return mountAt(
    data.folder,
    mountsOfPod(pod).filter(({ container }) => container === data.placed.container.name),
  );
}

function containerNames(pod: Pod): readonly string[] {
  return lastingContainers(pod).map(({ name }) => name);
}

/** Only a pod has the names of the claims that a StatefulSet makes from its templates. */
function mountsOfPod(pod: Pod): readonly ClaimMount[] {
  const workload = workloadOf(pod) as Workload;
  return workload.containers.flatMap((placed) =>
    (placed.role === 'init' ? [] : mountsOf(placed, workload)).map(({ mount, at, volume }) => ({
      container: placed.container.name,
      at,
      claim: volume?.persistentVolumeClaim?.claimName,
      subPath: absolutePath(subPathOf(pod, placed.container, mount)),
      isReadOnly: mount.readOnly === true,
    })),
  );
}

/** Simplified: a variable from a ConfigMap or a Secret counts as unchanged if it has the same source. */
function subPathOf(pod: Pod, { env = [] }: Container, { subPath = '', subPathExpr }: VolumeMount): string {
  if (subPathExpr === undefined) return subPath;
  const values = new Map<string, string>();
  const expand = referenceExpander(values);
  for (const { name, value = '', valueFrom } of env) {
    const field = valueFrom?.fieldRef?.fieldPath;
    if (field !== undefined) values.set(name, String(valueAt(pod, parsePath(field.replaceAll("'", '')))));
    else values.set(name, valueFrom === undefined ? expand(value) : JSON.stringify(valueFrom));
  }
  return expand(subPathExpr);
}
