// Tells the controller manager which attached volumes the node uses, so that none is detached while pods can write to
// it.
// Models GetVolumesInUse of pkg/kubelet/volumemanager. Simplified: reports a change at once, while upstream waits up to
// 10 s.
import { nodes } from '../../../api/core/node/kind.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { podVolumes } from '../pod-volumes.ts';
import type { VolumeReaders } from './volume-readers.ts';

const RETRY_MS = 10_000;

/** The unique names of the volumes that pods wait for, with the keys of `podVolumes`. They count as in use. */
export function awaitedVolumes(machine: Machine): Map<string, string> {
  return slot(machine.kernel, 'awaitedVolumes', () => new Map());
}

/**
 * Corrects the list in the Node. Call it after each change of the Node, too, because two reports can overtake each
 * other.
 */
export function* reportVolumesInUse(ctx: Context, readers: VolumeReaders): Task<void> {
  const { sim, client, options, node } = readers;
  const used = new Set(awaitedVolumes(sim.machine).values());
  for (const { uniqueName } of podVolumes(sim.machine).values()) if (uniqueName !== undefined) used.add(uniqueName);
  const reported = node?.status.volumesInUse ?? [];
  if (reported.length === used.size && reported.every((name) => used.has(name))) return;
  const status = { volumesInUse: [...used].sort() };
  const sent = yield* client.patch(ctx, nodes, undefined, options.nodeName, { status }, 'strategic', 'status');
  if (!sent.ok && sent.status.reason !== 'NotFound') sim.spawn(retry({ span: ctx.span, background: true }, readers));
}

function* retry(ctx: Context, readers: VolumeReaders): Task<void> {
  yield* sleep(readers.sim, RETRY_MS, true);
  yield* reportVolumesInUse(ctx, readers);
}

/**
 * Unmounts the volumes of a pod whose containers have ended. The volumes without a claim stay until the pod is removed.
 */
export function* releaseClaims(ctx: Context, readers: VolumeReaders, podUid: string): Task<void> {
  const volumes = podVolumes(readers.sim.machine);
  const awaited = awaitedVolumes(readers.sim.machine);
  const attached = [...volumes].filter(([, { uniqueName }]) => uniqueName !== undefined).map(([key]) => key);
  const keys = [...attached, ...awaited.keys()].filter((key) => key.startsWith(`${podUid}/`));
  for (const key of keys) for (const map of [volumes, awaited]) map.delete(key);
  if (keys.length > 0) yield* reportVolumesInUse(ctx, readers);
}
