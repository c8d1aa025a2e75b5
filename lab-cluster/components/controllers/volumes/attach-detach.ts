// The attach-detach controller: attaches the volumes of pods to their nodes, and detaches those that no pod on the node
// needs.
// Models pkg/controller/volume/attachdetach. Level-based: a VolumeAttachment is the only memory of an attached volume.
import { nodes } from '../../../api/core/node/kind.ts';
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import { persistentVolumes } from '../../../api/core/persistent-volume/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { csiDrivers } from '../../../api/storage/csi-driver/kind.ts';
import { volumeAttachments } from '../../../api/storage/volume-attachment/kind.ts';
import type { Context } from '../../../base/sim/sim.ts';
import { claimsOf, indexPodsByClaim } from './claim-use.ts';
import { defineController, watchFor, watchWith, type Tools } from '../define-controller.ts';
import { type AttachMemory, BY_NODE, BY_VOLUME, syncAttachments } from './attachments.ts';

export const attachDetachController = defineController<AttachMemory>({
  name: 'attachdetach-controller',
  role: {
    plain: 'It attaches the volumes of a pod to the pod’s node, and detaches volumes that the node no longer needs.',
    port: 'Has each yard’s gate opened towards the ship that needs it, and closed afterwards.',
    office: 'Has cabinets rolled into the room of the team that needs them.',
  },
  watches: [
    watchFor(persistentVolumes, (volume) => (volume.spec.csi === undefined ? [] : [volume.metadata.name])),
    watchFor(volumeAttachments, ({ spec }) => [spec.source.persistentVolumeName ?? '']),
    watchWith(pods, (tools: Tools<AttachMemory>) => ({
      add: (pod, ctx) => enqueueVolumes(tools, pod, ctx),
      update(pod, previous, ctx) {
        const isPlaced = pod.spec.nodeName !== previous.spec.nodeName;
        if (isPlaced || pod.status.phase !== previous.status.phase || pod.metadata.uid !== previous.metadata.uid)
          enqueueVolumes(tools, pod, ctx);
      },
      delete: (pod, ctx) => enqueueVolumes(tools, pod, ctx),
    })),
    watchWith(nodes, ({ queue, informer }: Tools<AttachMemory>) => ({
      update(node, previous, ctx) {
        if (deepEqual(node.status.volumesInUse, previous.status.volumesInUse)) return;
        for (const { spec } of informer(volumeAttachments).byIndex(BY_NODE, node.metadata.name))
          queue.add(spec.source.persistentVolumeName ?? '', ctx);
      },
      delete(node, ctx) {
        for (const { spec } of informer(volumeAttachments).byIndex(BY_NODE, node.metadata.name))
          queue.add(spec.source.persistentVolumeName ?? '', ctx);
      },
    })),
  ],
  memory(tools) {
    indexPodsByClaim(tools.informer(pods));
    tools.informer(persistentVolumeClaims);
    tools.informer(csiDrivers);
    const attachments = tools.informer(volumeAttachments);
    attachments.addIndex(BY_VOLUME, ({ spec }) => [spec.source.persistentVolumeName ?? '']);
    attachments.addIndex(BY_NODE, ({ spec }) => [spec.nodeName]);
    return { reported: new Map(), unneededSince: new Map() };
  },
  // One worker, because volumes share the status of their node.
  workers: 1,
  nameOf: (name) => `persistentvolumes/${name}`,
  reconcile: syncAttachments,
});

/** Most pods have no claims, so this must be fast for them. */
function enqueueVolumes({ queue, informer }: Tools<AttachMemory>, pod: Pod, ctx: Context): void {
  if (
    !pod.spec.volumes?.some((volume) => volume.persistentVolumeClaim !== undefined || volume['ephemeral'] !== undefined)
  )
    return;
  for (const key of claimsOf(pod)) {
    const name = informer(persistentVolumeClaims).get(key)?.spec.volumeName;
    if (name) queue.add(name, ctx);
  }
}
