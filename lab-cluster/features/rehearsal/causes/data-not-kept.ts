// A file in a data folder was gone in the next pod.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { imageOf } from '../../../clients/application/hazards/reading/image-facts.ts';
import { isPersistent, mountAt, mountsOf } from '../../../clients/application/hazards/reading/mounts.ts';
import { type Workload, workloadOf } from '../../../clients/application/workload.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import type { Run } from '../run/run.ts';
import { defineCause } from './cause.ts';
import { mistakesOf, fromMistake } from './evidence.ts';

export const dataNotKept = defineCause({
  name: 'data-not-kept',
  verdict: 'finding',
  explain(symptom, run) {
    const workload = symptom.object && workloadOf(symptom.object);
    if (symptom.type !== 'data-lost' || workload === undefined) return undefined;
    const { folder, placed, isGuessed } = symptom.data;
    const mistake = mistakesOf(run, symptom.object).find(({ name }) => name === 'data-outside-volume');
    if (mistake !== undefined) return fromMistake(mistake);
    const mount = mountAt(folder, mountsOf(placed, workload));
    const onNode = symptom.keptClaim === undefined ? undefined : unpinnedVolume(run, workload, symptom.keptClaim);
    if (mount !== undefined && onNode !== undefined)
      return {
        field: mount.volume === undefined ? mount.path : mount.volumePath,
        because: `${folder} is on the hostPath of PersistentVolume ${onNode.metadata.name}, which stays on its node when the next pod runs on another one`,
        advice: 'Let a StorageClass provide a disk, or give the PersistentVolume a nodeAffinity',
      };
    if (mount !== undefined && isPersistent(mount))
      return {
        field: mount.volume === undefined || mount.hasSubPath ? mount.path : mount.volumePath,
        because: `the next pod has another claim, or another folder of its claim, at ${folder}`,
        advice: 'Keep the claim, its subPath and the data folder the same, or copy the data first',
      };
    // A volume that the image declares is the place that its authors have meant.
    const declared = imageOf(placed.container, run.application.around).definition?.volumes?.find((volume) => isWithin(folder, volume));
    const advice = `Mount a PersistentVolumeClaim at ${mount?.at ?? declared ?? folder}`;
    if (mount?.volume === undefined)
      return { field: placed.path, because: `container ${placed.container.name} has no volume at its data folder ${folder}`, advice };
    const place =
      (mount.volume.emptyDir ?? mount.volume.ephemeral)
        ? 'is deleted with the pod'
        : 'stays on its node when the next pod runs on another one';
    return {
      field: mount.volumePath,
      because: `${folder} is on the volume ${mount.volume.name}, which ${place}${isGuessed ? '. Only its name suggests that it holds data' : ''}`,
      advice,
    };
  },
});

/** The PersistentVolume of a claim, if it is a folder that each node has for itself. */
function unpinnedVolume(run: Run, { object }: Workload, claim: string): PersistentVolume | undefined {
  return run.store
    .listAt<PersistentVolume>('persistentvolumes')
    .filter(({ spec }) => spec.hostPath !== undefined && spec.nodeAffinity === undefined)
    .find(({ spec: { claimRef } }) => claimRef?.namespace === object.metadata.namespace && claimRef?.name === claim);
}
