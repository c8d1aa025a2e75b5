// Finds the folder of a claim that a path in a running container leads to.
import type { Pod } from '../../../api/core/pod/types.ts';
import { absolutePath, mountAt } from '../../../manifests/application/hazards/reading/mounts.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import { containerTable } from '../../../components/node/runtime/container-table.ts';
import type { RehearsalRun } from './rehearsal-run.ts';

export interface RunningMount {
  readonly at: string;
  /** Undefined for another kind of volume. */
  readonly claim: string | undefined;
  readonly namespace: string | undefined;
  /** As the kubelet has resolved it. Undefined if the container was never created. */
  readonly subPath: string | undefined;
  readonly isReadOnly: boolean;
}

/** A path, with all mounts of its container. */
export interface MountedPath {
  readonly mounts: readonly RunningMount[];
  readonly path: string;
}

/**
 * A block device counts as a mount. Only a pod has the names of the claims that a StatefulSet makes from its templates.
 */
export function runningMounts(
  { cluster }: RehearsalRun,
  { metadata, spec, status }: Pod,
  name: string,
): readonly RunningMount[] {
  const isIt = (container: { readonly name: string }): boolean => container.name === name;
  const { volumeMounts = [], volumeDevices = [] } = spec.containers.find(isIt) ?? spec.initContainers?.find(isIt) ?? {};
  const id = (status?.containerStatuses?.find(isIt) ?? status?.initContainerStatuses?.find(isIt))?.containerID?.split(
    '://',
  )[1];
  const machine = cluster.parts.machines.workers.find((each) => each.name === spec.nodeName);
  const resolved = machine && containerTable(machine).containers.get(id ?? '')?.config.mounts;
  const mountOf = (volume: string, path: string, subPath: string | undefined): RunningMount => {
    const source = spec.volumes?.find((each) => each.name === volume)?.persistentVolumeClaim;
    const isReadOnly =
      source?.readOnly === true || volumeMounts.some((each) => each.mountPath === path && each.readOnly === true);
    return { at: absolutePath(path), claim: source?.claimName, namespace: metadata.namespace, subPath, isReadOnly };
  };
  return [
    ...volumeMounts.map((mount, index) =>
      mountOf(mount.name, mount.mountPath, resolved && (resolved[index]?.subPath ?? '')),
    ),
    ...volumeDevices.map((device) => mountOf(device.name, device.devicePath, '')),
  ];
}

/** The claim, if both paths lead to the same folder of it. */
export function commonClaim(before: MountedPath, after: MountedPath): string | undefined {
  const place = placeOf(before);
  return place !== undefined && place === placeOf(after) ? mountAt(before.path, before.mounts)?.claim : undefined;
}

/** Both paths lead to the same folder of a claim, which is still writable, and no new mount hides a part of it. */
export function keepsData(before: MountedPath, after: MountedPath): boolean {
  const inner = after.mounts.filter(({ at }) => isWithin(at, after.path)).map(({ at }) => at.slice(after.path.length));
  return ['', ...inner].every((rest) => {
    const [old, next] = [below(before, rest), below(after, rest)];
    return isOnWritableClaim(old) ? isOnWritableClaim(next) && commonClaim(old, next) !== undefined : rest !== '';
  });
}

export function isOnWritableClaim({ mounts, path }: MountedPath): boolean {
  const mount = mountAt(path, mounts);
  return mount?.claim !== undefined && !mount.isReadOnly;
}

function below({ mounts, path }: MountedPath, rest: string): MountedPath {
  return { mounts, path: absolutePath(`${path}/${rest}`) };
}

function placeOf({ mounts, path }: MountedPath): string | undefined {
  const mount = mountAt(path, mounts);
  if (mount?.claim === undefined || mount.subPath === undefined) return undefined;
  return absolutePath(`${mount.namespace}/${mount.claim}/${mount.subPath}/${path.slice(mount.at.length)}`);
}
