// Explains why a file in a data folder was gone in the next pod.
import type { PersistentVolume } from '../../../api/core/persistent-volume/types.ts';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import { isWithin } from '../../../components/node/images/configured-by.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { isPersistent, type Mount, mountAt, mountsOf } from '../../../manifests/application/hazards/reading/mounts.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { DataFolder, SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { fromMistake, mistakesOf } from './evidence.ts';

const ON_NODE = 'stays on its node when the next pod runs on another one';

const words = defineWording({
  onHostPath: ({ folder, volume }: { folder: string; volume: PersistentVolume }) => ({
    because: `${folder} is on the hostPath of PersistentVolume ${volume.metadata.name}, which ${ON_NODE}`,
    advice: harmful('hides-data', 'Let a StorageClass provide a disk, or give the PersistentVolume a nodeAffinity'),
  }),
  otherClaim: (folder: string) => ({
    because: `the next pod has another claim, or another folder of its claim, at ${folder}`,
    advice: safe('Keep the claim, its subPath and the data folder the same, or copy the data first'),
  }),
  noVolume: ({ data, at }: { data: DataFolder; at: string }) => ({
    because: `container ${data.placed.container.name} has no volume at its data folder ${data.folder}`,
    advice: harmful('deletes-data', `Mount a PersistentVolumeClaim at ${at}`),
  }),
  passingVolume: ({ data, mount: { volume, at } }: { data: DataFolder; mount: Mount }) => {
    const fate = (volume?.emptyDir ?? volume?.ephemeral) ? 'is deleted with the pod' : ON_NODE;
    const doubt = data.isGuessed ? '. Only its name suggests that it holds data' : '';
    return {
      because: `${data.folder} is on the volume ${volume?.name}, which ${fate}${doubt}`,
      advice: harmful('deletes-data', `Mount a PersistentVolumeClaim at ${at}`),
    };
  },
});

export function whyDataIsLost({ object, data, keptClaim }: SymptomOf<'data-lost'>, run: RehearsalRun): Explanation {
  const cause = 'data-not-kept';
  const { folder, placed } = data;
  const mistake = mistakesOf(run, object).find(({ name }) => name === 'data-outside-volume');
  if (mistake !== undefined) return { cause, ...fromMistake(mistake) };
  const workload = workloadOf(object);
  const mount = workload && mountAt(folder, mountsOf(placed, workload));
  const volume = keptClaim === undefined ? undefined : unpinnedVolume(run, object.metadata.namespace, keptClaim);
  if (mount !== undefined && volume !== undefined)
    return {
      cause,
      field: mount.volume === undefined ? mount.path : mount.volumePath,
      ...words.onHostPath({ folder, volume }),
    };
  if (mount !== undefined && isPersistent(mount))
    return {
      cause,
      field: mount.volume === undefined || mount.hasSubPath ? mount.path : mount.volumePath,
      ...words.otherClaim(folder),
    };
  if (mount?.volume !== undefined) return { cause, field: mount.volumePath, ...words.passingVolume({ data, mount }) };
  // A volume that the image declares is the place that its authors have meant.
  const declared = imageOf(placed.container, run.application.around).definition?.volumes?.find((each) =>
    isWithin(folder, each),
  );
  return { cause, field: placed.path, ...words.noVolume({ data, at: mount?.at ?? declared ?? folder }) };
}

/** The PersistentVolume of a claim, if it is a folder that each node has for itself. */
function unpinnedVolume(run: RehearsalRun, namespace: string | undefined, claim: string): PersistentVolume | undefined {
  return run.store
    .listAt<PersistentVolume>('persistentvolumes')
    .filter(({ spec }) => spec.hostPath !== undefined && spec.nodeAffinity === undefined)
    .find(({ spec: { claimRef } }) => claimRef?.namespace === namespace && claimRef?.name === claim);
}
