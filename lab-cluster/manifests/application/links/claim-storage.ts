// Links a claim, or a StatefulSet's template of one, to its StorageClass and its PersistentVolume.
import type { ClaimTemplate, StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import { mismatchOf } from '../../../api/core/persistent-volume/binding.ts';
import type { PersistentVolume, PersistentVolumeSpec } from '../../../api/core/persistent-volume/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { BETA_CLASS, storageClassOf } from '../../../api/storage/storage-class-name.ts';
import { isDefaultClass, type StorageClass } from '../../../api/storage/storage-class/kind.ts';
import { listed } from '../../../base/text/phrases.ts';
import { harmful, safe } from '../../../base/text/repair-harm.ts';
import { creatorOfClass } from '../assumptions/installed-classes.ts';
import { defineWording } from '../finding.ts';
import { volumesByClass } from '../hazards/storage/claim-facts.ts';
import { isUnreadable } from '../look-up.ts';
import type { Clause, Finding, Link } from '../model-types.ts';
import { brokenLink, namedLink, type Need, neededAtStart, unknownLink, wholeLink } from '../named-link.ts';
import { CANNOT_START } from '../pod-failures.ts';
import { defineRule } from '../rule.ts';
import { grouped, type Surroundings } from '../surroundings.ts';
import { wordsOf } from '../wording.ts';

const STATE = 'is pending';
const NO_PROVISIONER = 'kubernetes.io/no-provisioner';
/** Simplified: among more volumes of one class, the model does not search for one that fits. */
const MAX_VOLUMES = 50;

const causes = defineWording({
  classMissing: ({ name }: { name: string }) => ({
    because: `there is no StorageClass ${name}`,
    advice: harmful(
      'deletes-data',
      'Correct spec.storageClassName. A claim cannot be changed, so delete it and apply it again',
    ),
  }),
  isPending: () => ({ state: STATE }),
  unbound: ({ phase }: { phase: 'Pending' | 'Bound' | 'Lost' | undefined }) => ({
    state: phase === 'Lost' ? 'is Lost' : STATE,
  }),
  volumeMissing: ({ name }: { name: string }) => ({ because: `there is no PersistentVolume ${name}` }),
  namedMisfit: () => ({ repair: safe('Make the claim and the volume agree') }),
  noFreeVolume: (evidence: {
    reasons: (Clause | undefined)[];
    name: string;
    claim: PersistentVolumeClaim;
    standard: string | undefined;
  }) => {
    const { reasons, name, claim, standard } = evidence;
    const cause =
      name !== ''
        ? `the class ${name} creates none`
        : claim.spec.storageClassName === ''
          ? 'its storageClassName is empty, so none is created'
          : 'there is no default StorageClass that could create one';
    return {
      state: STATE,
      because: `no free volume fits it${reasons[0] === undefined ? `, and ${cause}` : `; ${wordsOf(reasons[0].because)}`}`,
      repair: safe(
        standard === undefined || name !== ''
          ? 'Create a PersistentVolume that fits, or a StorageClass'
          : `Remove storageClassName from the claim to use the class ${standard}`,
      ),
    };
  },
  otherClass: ({ volume, claim }: { volume: PersistentVolume; claim: PersistentVolumeClaim }) => ({
    because: `no free volume fits it, and none is created; ${mismatchClause(volume, claim, 'storageClassName')}`,
    repair: safe(
      `To use that volume, set storageClassName: "${storageClassOf(volume)}" in the claim. Otherwise create one that fits`,
    ),
  }),
  reserved: ({ metadata, spec }: { metadata: ObjectMeta; spec: PersistentVolumeSpec }) => ({
    because: `PersistentVolume ${metadata.name} is reserved for the claim ${spec.claimRef?.name}`,
  }),
  released: ({ name }: { name: string }) => ({
    because: `PersistentVolume ${name} is Released: it still belongs to a deleted claim, so no new one can bind it`,
    repair: safe('To use it with its old data, free it', `kubectl patch pv ${name} -p '{"spec":{"claimRef":null}}'`),
  }),
  notSelected: ({ metadata }: { metadata: ObjectMeta }) => ({
    because: `PersistentVolume ${metadata.name} lacks the labels of its selector`,
  }),
  mismatch: ({
    volume,
    claim,
    mismatch,
  }: {
    volume: PersistentVolume;
    claim: PersistentVolumeClaim;
    mismatch: string;
  }) => ({
    because: mismatchClause(volume, claim, mismatch),
  }),
});

export const claimStorage = defineRule<Link>({
  kinds: ['PersistentVolumeClaim', 'StatefulSet'],
  find(from, around) {
    if (from.kind !== 'StatefulSet') return claimLinks(from as PersistentVolumeClaim, around);
    return ((from as StatefulSet).spec.volumeClaimTemplates ?? []).flatMap((template, index) => {
      const need = classNeed(from, template, ['spec', 'volumeClaimTemplates', index]);
      return need.wants.name === '' ? [] : [neededAtStart(classLink(need, CANNOT_START, around))];
    });
  },
});

function classNeed(from: KubeObject, { metadata, spec }: ClaimTemplate, at: Path): Need {
  const old = metadata?.annotations?.[BETA_CLASS];
  const path = old === undefined ? [...at, 'spec', 'storageClassName'] : [...at, 'metadata', 'annotations', BETA_CLASS];
  return { from, path, role: 'needs', wants: { kind: 'StorageClass', name: old ?? spec?.storageClassName ?? '' } };
}

/** Volumes that the user creates bind by the name of the class, also without such an object. */
function classLink(need: Need, effect: Pick<Finding, 'state' | 'stopsPod'>, around: Surroundings): Link {
  const { name } = need.wants;
  const link = namedLink(
    need,
    { name: 'missing-class', outcome: 'fails', ...effect, ...causes.classMissing({ name }) },
    around,
  );
  if (link.state !== 'whole' && creatorOfClass(name, around) !== undefined)
    return unknownLink(need, `an operator creates the class ${name}`);
  const hasVolumes = around.index(volumesByClass).has(name);
  return link.state === 'broken' && hasVolumes
    ? unknownLink(need, `only PersistentVolumes have the class ${name}`)
    : link;
}

function claimLinks(claim: PersistentVolumeClaim, around: Surroundings): readonly Link[] {
  const need = classNeed(claim, claim, []);
  const { volumeName, storageClassName } = claim.spec;
  const { name } = need.wants;
  if (volumeName)
    return [...(name === '' ? [] : [namedLink(need, 'optional', around)]), namedVolume(claim, volumeName, around)];
  if (name === '' && storageClassName === undefined) {
    const standard = around.index(defaultClasses);
    if (standard.length > 0) return [wholeLink(need, standard)];
    if (around.scope === 'files') return [unknownLink(need, 'it names no class, so the default class applies')];
  }
  if (name === '') return [freeVolume(claim, around)];
  const link = classLink(need, causes.isPending(), around);
  const classes = link.targets as readonly StorageClass[];
  const isStatic =
    classes.length > 0
      ? classes.every(({ provisioner }) => provisioner === NO_PROVISIONER)
      : around.index(volumesByClass).has(name);
  return isStatic ? [link, freeVolume(claim, around)] : [link];
}

function volumeNeed(from: KubeObject, name: string): Need {
  return {
    from,
    path: name === '' ? ['spec'] : ['spec', 'volumeName'],
    role: 'needs',
    wants: { kind: 'PersistentVolume', name },
  };
}

function namedVolume(claim: PersistentVolumeClaim, name: string, around: Surroundings): Link {
  const need = volumeNeed(claim, name);
  const phase = claim.status?.phase;
  const effect = { name: 'missing-volume', outcome: 'fails', ...causes.unbound({ phase }) } as const;
  const link = namedLink(need, { ...effect, ...causes.volumeMissing({ name }) }, around);
  if (link.state !== 'whole' || phase === 'Bound') return link;
  // A claim that was bound takes its volume back without any comparison.
  if (phase === 'Lost' && (link.targets[0] as PersistentVolume).spec.claimRef === undefined) return link;
  if (isReleasedFit(link.targets[0] as PersistentVolume, claim, around))
    return brokenLink(need, { ...effect, ...causes.released({ name }) }, link.targets);
  const reasons = (link.targets as readonly PersistentVolume[]).map((volume) => misfitOf(volume, claim, around));
  const [misfit] = reasons;
  if (misfit === undefined || reasons.includes(undefined) || isUnreadable(need.wants, around)) return link;
  return brokenLink(need, { ...effect, ...misfit, ...causes.namedMisfit() }, link.targets);
}

function releasedVolumes(around: Surroundings): readonly PersistentVolume[] {
  return around.ofKind<PersistentVolume>('PersistentVolume').filter(({ status }) => status?.phase === 'Released');
}

/** Only the reference to its deleted claim keeps the volume from this one. */
function isReleasedFit(volume: PersistentVolume, claim: PersistentVolumeClaim, around: Surroundings): boolean {
  const { claimRef: _deleted, ...spec } = volume.spec;
  if (volume.status?.phase !== 'Released' || spec.persistentVolumeReclaimPolicy !== 'Retain') return false;
  return misfitOf({ ...volume, spec }, claim, around) === undefined;
}

/** For a claim for which nothing creates a volume. */
function freeVolume(claim: PersistentVolumeClaim, around: Surroundings): Link {
  const need = volumeNeed(claim, '');
  const name = storageClassOf(claim);
  const { byClass, byClaim } = around.index(freeVolumes);
  const volumes = [
    ...(byClaim.get(claim.metadata.name) ?? []).slice(0, MAX_VOLUMES),
    ...(byClass.get(name) ?? []).slice(0, MAX_VOLUMES),
  ];
  const reasons = volumes.map((volume) => misfitOf(volume, claim, around));
  const fitting = volumes[reasons.indexOf(undefined)];
  if (fitting !== undefined) return wholeLink(need, [fitting]);
  const isFiles = around.scope === 'files';
  if (volumes.length >= MAX_VOLUMES || (isFiles && volumes.length === 0))
    return unknownLink(need, 'a PersistentVolume elsewhere may fit it');
  const released = around.index(releasedVolumes).find((volume) => isReleasedFit(volume, claim, around));
  if (released !== undefined)
    return brokenLink(need, {
      name: 'missing-volume',
      outcome: 'fails',
      ...causes.isPending(),
      ...causes.released(released.metadata),
    });
  const volume = volumes.length === 0 ? volumeOfOtherClass(claim, around) : undefined;
  const standard = around.index(defaultClasses)[0]?.metadata.name;
  return brokenLink(need, {
    name: 'missing-volume',
    outcome: isFiles ? 'may-fail' : 'fails',
    ...causes.noFreeVolume({ reasons, name, claim, standard }),
    ...(volume && causes.otherClass({ volume, claim })),
  });
}

/** A free volume that only its class keeps from the claim, if the claim's own class has no free one. */
export function volumeOfOtherClass(claim: PersistentVolumeClaim, around: Surroundings): PersistentVolume | undefined {
  const { byClass } = around.index(freeVolumes);
  if (byClass.has(storageClassOf(claim))) return undefined;
  for (const [storageClassName, volumes] of byClass) {
    const changed = { ...claim, spec: { ...claim.spec, storageClassName } };
    const fitting = volumes.slice(0, MAX_VOLUMES).find((volume) => misfitOf(volume, changed, around) === undefined);
    if (fitting !== undefined) return fitting;
  }
  return undefined;
}

function misfitOf(volume: PersistentVolume, claim: PersistentVolumeClaim, { scope }: Surroundings): Clause | undefined {
  const { metadata, spec } = volume;
  if (spec.claimRef !== undefined && spec.claimRef.name !== claim.metadata.name)
    return causes.reserved({ metadata, spec });
  // The class does not matter for a reserved volume, and in files the default class of the cluster is unknown.
  const isAnyClass =
    (spec.claimRef !== undefined && !claim.spec.volumeName) ||
    (scope === 'files' && claim.spec.storageClassName === undefined);
  const asked = isAnyClass ? { ...claim, spec: { ...claim.spec, storageClassName: storageClassOf(volume) } } : claim;
  const mismatch = mismatchOf(volume, asked);
  if (mismatch === undefined) {
    const { selector, volumeName } = claim.spec;
    const isSelected =
      selector === undefined || volumeName || spec.claimRef || matchesSelector(selector, metadata.labels);
    return isSelected ? undefined : causes.notSelected({ metadata });
  }
  return causes.mismatch({ volume, claim, mismatch });
}

/** `mismatch` is the message of Kubernetes. */
function mismatchClause(volume: PersistentVolume, claim: PersistentVolumeClaim, mismatch: string): string {
  const { metadata, spec } = volume;
  const said = (has: string, wanted: string): string =>
    `PersistentVolume ${metadata.name} has ${has}, and the claim asks for ${wanted}`;
  if (mismatch.includes('small'))
    return said(`${spec.capacity?.['storage']}`, `${claim.spec.resources?.requests?.['storage']}`);
  if (mismatch.includes('accessMode'))
    return said(listed(spec.accessModes ?? []), listed(claim.spec.accessModes ?? []));
  const classText = (name: string): string => (name === '' ? 'no class' : `the class ${name}`);
  if (mismatch.startsWith('storageClassName'))
    return said(classText(storageClassOf(volume)), classText(storageClassOf(claim)));
  return `PersistentVolume ${metadata.name} does not fit: ${mismatch}`;
}

function defaultClasses(around: Surroundings): readonly StorageClass[] {
  return around.ofKind<StorageClass>('StorageClass').filter(isDefaultClass);
}

function freeVolumes(
  around: Surroundings,
): Readonly<Record<'byClass' | 'byClaim', ReadonlyMap<string, readonly PersistentVolume[]>>> {
  const volumes = around.ofKind<PersistentVolume>('PersistentVolume');
  return {
    byClass: grouped(volumes, (volume) => (volume.spec.claimRef === undefined ? [storageClassOf(volume)] : [])),
    byClaim: grouped(volumes, ({ spec, status }) =>
      spec.claimRef?.name && status?.phase !== 'Released' ? [spec.claimRef.name] : [],
    ),
  };
}
