// The volumes of a pod with their mounts, and the objects and folders that outlive it.
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import type { VolumeMount } from '../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { PodMount, PodSource, PodVolume } from '../../../pictures/inside/pod-types.ts';
import type { Edit } from './config-edit.ts';
import { fileUses, freshnessAt, readAt, shownEntry, storedAt, variablesIn } from './config-versions.ts';
import { containerPath, pathBelow, specPath } from './manifest-paths.ts';
import { type PodFacts, recordsOf } from './pod-facts.ts';
import type { Life } from './runs.ts';
import { type ConfigSource, configSourcesOf } from '../../view-model/config-uses.ts';

export function volumesOf(facts: PodFacts, lives: readonly Life[], edits: readonly Edit[]): readonly PodVolume[] {
  const { atUs, owner } = facts;
  const hasRun = lives.some(({ runs }) => runs.some(({ fromUs }) => fromUs <= atUs));
  return shownVolumes(facts).map((volume) => {
    const { name } = volume;
    const records = recordsOf(facts, 'mount', name);
    const result = records.findLast((record) => record.atUs <= atUs)?.result;
    const template = pathBelow(owner, ['spec'], ['volumeClaimTemplates', [name, 'metadata', 'name']]);
    return {
      name,
      path: template.length === 3 ? template : specPath(owner, 'volumes', [name, 'name']),
      type: Object.keys(volume).find((field) => field !== 'name') ?? 'emptyDir',
      sources: [...new Set(volumeSources(facts, volume, edits).map(({ key }) => key))],
      state: result === 'failed' ? result : result !== undefined || hasRun ? 'mounted' : 'waiting',
      mounts: lives.flatMap((life) =>
        (life.spec.volumeMounts ?? [])
          .filter((mount) => mount.name === name)
          .map((mount) => mountOf(facts, life, mount, edits)),
      ),
    };
  });
}

export function sourcesOf(facts: PodFacts, lives: readonly Life[], edits: readonly Edit[]): readonly PodSource[] {
  const all = [
    ...lives
      .flatMap((life) => variablesIn(facts, life))
      .flatMap(({ use }) => (use ? [objectSource(facts, use.source, edits)] : [])),
    ...shownVolumes(facts).flatMap((volume) => volumeSources(facts, volume, edits)),
  ];
  // One use that is not optional makes it missing.
  return [
    ...new Map(
      [...all, ...all.filter(({ state }) => state === 'missing')].map((source) => [source.key, source]),
    ).values(),
  ];
}

function shownVolumes({ pod }: PodFacts): readonly Volume[] {
  return (pod.spec.volumes ?? []).filter(({ name }) => !name.startsWith('kube-api-access-'));
}

function mountOf(facts: PodFacts, life: Life, mount: VolumeMount, edits: readonly Edit[]): PodMount {
  const { atUs } = facts;
  const use =
    fileUses(facts, life, mount).find((each) => ['stale', 'missing'].includes(freshnessAt(facts, each, atUs))) ??
    edits.findLast((edit) => edit.use.mount === mount && edit.atUs <= atUs)?.use;
  return {
    container: life.spec.name,
    path: containerPath(facts.owner, life.spec.name, 'volumeMounts', [mount.mountPath, 'mountPath']),
    mountPath: mount.mountPath,
    isReadOnly: mount.readOnly === true,
    subPath: mount.subPath || mount.subPathExpr,
    file: use && {
      name: use.name,
      value: shownEntry(facts, readAt(facts, use, atUs)?.value, use.key),
      freshness: freshnessAt(facts, use, atUs),
    },
  };
}

function volumeSources(facts: PodFacts, volume: Volume, edits: readonly Edit[]): readonly PodSource[] {
  const { hostPath, nfs } = volume;
  const folder = hostPath?.path ?? (nfs && `${nfs.server}:${nfs.path}`);
  if (folder !== undefined)
    return [
      { key: `folder:${folder}`, kind: nfs ? 'nfs' : 'hostPath', name: folder, state: 'exists', edited: undefined },
    ];
  const name = claimNameOf(facts.pod, volume);
  if (name === undefined)
    return configSourcesOf(facts.pod, volume).map((reference) => objectSource(facts, reference, edits));
  const key = `persistentvolumeclaims/${facts.pod.metadata.namespace}/${name}`;
  const claim = storedAt(facts, key, facts.atUs);
  const state =
    claim === undefined ? 'missing' : valueAt(claim, ['status', 'phase']) === 'Bound' ? 'exists' : 'pending';
  // The claim of an ephemeral volume ends with the pod.
  return volume.ephemeral !== undefined && state !== 'pending'
    ? []
    : [{ key, kind: 'PersistentVolumeClaim', name, state, edited: undefined }];
}

function objectSource(
  facts: PodFacts,
  { object, kind, name, isOptional }: ConfigSource,
  edits: readonly Edit[],
): PodSource {
  const stored = storedAt(facts, object, facts.atUs);
  const use = stored && edits.findLast((edit) => edit.use.source.object === object && edit.atUs <= facts.atUs)?.use;
  const state = stored !== undefined ? 'exists' : isOptional ? 'absent' : 'missing';
  return { key: object, kind, name, state, edited: use && { key: use.key, value: shownEntry(facts, stored, use.key) } };
}
