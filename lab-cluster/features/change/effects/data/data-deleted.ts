// Finds the claims that a change deletes, in whatever way, and the definitions that take their custom resources with
// them.
import type { PersistentVolumeClaim } from '../../../../api/core/persistent-volume-claim/types.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { type Advice, continued, NO_ADVICE, safe } from '../../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf, titleOf } from '../../../../manifests/application/object-names.ts';
import type { Step } from '../../../../manifests/project/delivery/step-types.ts';
import { hooksOf } from '../../../runner/hooks.ts';
import { isPrunedInRace } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, isPresent, namesakeIn, type Snapshot, survivesIn } from '../../watch/snapshot.ts';
import { fieldsText, toolOf } from '../../watch/words.ts';

const HELM_KEEPS = 'helm.sh/resource-policy: keep';
const PROTECTIONS: Readonly<Record<string, string>> = {
  argocd: 'argocd.argoproj.io/sync-options: Prune=false,Delete=false',
  flux: 'kustomize.toolkit.fluxcd.io/prune: disabled',
};

export function deletedData(observed: Observed): readonly Finding[] {
  const { before, after } = observed;
  const gone = <T extends KubeObject>(kind: string): readonly T[] =>
    before.model.around.ofKind<T>(kind).filter((each) => isPresent(each) && !survivesIn(after, each));
  return [
    ...gone<PersistentVolumeClaim>('PersistentVolumeClaim').flatMap((claim) => ofClaim(claim, observed)),
    ...gone('PersistentVolume').flatMap((volume) => ofVolume(volume, observed)),
    ...gone('CustomResourceDefinition').flatMap((definition) => ofDefinition(definition, observed)),
  ];
}

/** The workloads whose pods mount the claim. */
export function usersOfClaim(
  { metadata: { name, namespace } }: KubeObject,
  { model: { around } }: Snapshot,
): readonly KubeObject[] {
  const pods = around
    .ofKind<Pod>('Pod')
    .filter(
      ({ metadata, spec }) =>
        metadata.namespace === namespace &&
        spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === name),
    );
  return [...new Set(pods.map((pod) => around.topOwner(pod)))];
}

function ofClaim(claim: PersistentVolumeClaim, observed: Observed): readonly Finding[] {
  const { before, after, cluster } = observed;
  // An ephemeral volume ends with its pod, and a claim that could not bind has no data.
  if (claim.metadata.ownerReferences?.some(({ kind }) => kind === 'Pod')) return [];
  if (!claim.spec.volumeName && before.model.mistakesOf(claim).some(({ outcome }) => outcome === 'fails')) return [];
  const users = usersOfClaim(claim, before);
  const way = wayOf(claim, users[0], observed);
  const versions = cluster.parts.store.versionsOf(
    `persistentvolumeclaims/${claim.metadata.namespace}/${claim.metadata.name}`,
  );
  const timeUs = versions.find(({ revision, value }) => revision > before.revision && !isPresent(value))?.timeUs;
  const finding = { ...way, object: claim, others: users.map(objectNameOf), timeUs };
  const policy = reclaimPolicyOf(claim, observed);
  if (policy === 'Retain') {
    const isNew = namesakeIn(after, claim) !== undefined;
    const text = `${way.text} Its volume is retained${isNew ? ', but the new claim does not get it' : ' with the data'}.`;
    return [
      isNew
        ? { ...finding, kind: 'data-deleted', text, fails: true }
        : { ...finding, kind: 'deleted', reason: 'volume-retained', text, advice: NO_ADVICE },
    ];
  }
  const when = after.model.around.named(objectNameOf(claim)).some((each) => !isPresent(each))
    ? ' as soon as its pods end'
    : '';
  const unless = policy === undefined ? ', unless your StorageClass retains volumes' : '';
  return [{ ...finding, kind: 'data-deleted', text: `${way.text} Its data is lost${when}${unless}.`, fails: true }];
}

function wayOf(
  claim: KubeObject,
  user: KubeObject | undefined,
  observed: Observed,
): Pick<Finding, 'reason' | 'text' | 'advice' | 'at' | 'fields'> {
  const { changes, after } = observed;
  const [own, title] = [changes.get(idOf(claim)), titleOf(claim)];
  const space = changes.get(nameKey({ kind: 'Namespace', name: claim.metadata.namespace ?? '' }));
  const moved = [space, own].find((each) => each?.before !== undefined && isPrunedInRace(each.before, observed.steps));
  if (moved?.step !== undefined) {
    const text = `${titleOf(moved.name)} moves to another owner, and ${toolOf(moved.step)} can prune it first${moved === own ? '' : `, with ${title}`}.`;
    return {
      reason: 'owner-changed',
      text,
      advice: keeping('old owner', moved.step),
      at: { object: moved.name, path: [] },
    };
  }
  if (space?.step !== undefined && space.before !== undefined && !survivesIn(after, space.before)) {
    const text = `${toolOf(space.step)} deletes ${titleOf(space.name)}, and with it ${title}.`;
    return {
      reason: 'namespace-deleted',
      text,
      advice: continued(keeping('Namespace and the claim', space.step), ' on both'),
      at: { object: space.name, path: [] },
    };
  }
  if (own?.step !== undefined && own.step.type !== 'deleted') {
    const because = own.fields.length > 0 ? ` to change ${fieldsText(own.next, own.fields)}` : '';
    const text = `${toolOf(own.step)} deletes ${title} and creates it again${because}.`;
    return {
      reason: 'claim-recreated',
      text,
      fields: own.fields,
      advice:
        hooksOf(own.next) === undefined
          ? safe('Keep the claim as it is, or copy the data to a new claim first')
          : safe('Remove the hook annotation from the claim, because the tool replaces its hooks each time'),
    };
  }
  if (own?.step !== undefined)
    return {
      reason: 'claim-deleted',
      text: `${toolOf(own.step)} deletes ${title}.`,
      advice: keeping('claim', own.step),
    };
  if (user?.kind !== 'StatefulSet') return { reason: 'claim-deleted', text: `${title} is deleted with its owner.` };
  const event = survivesIn(after, user) ? 'whenScaled' : 'whenDeleted';
  return {
    reason: 'retention-policy',
    text: `${title} is deleted, because ${titleOf(user)} has the retention policy ${event}: Delete.`,
    advice: safe(`Deploy ${event}: Retain first`),
    at: { object: objectNameOf(user), path: ['spec', 'persistentVolumeClaimRetentionPolicy', event] },
  };
}

function keeping(noun: string, { delivery }: Step): Advice {
  return safe(`Keep the ${noun}, or first deploy the annotation ${PROTECTIONS[delivery.tool] ?? HELM_KEEPS}`);
}

/** Undefined if the files do not tell. */
export function reclaimPolicyOf(claim: PersistentVolumeClaim, { changes }: Observed): unknown {
  const { volumeName = '', storageClassName = '' } = claim.spec;
  const volume = changes.get(nameKey({ kind: 'PersistentVolume', name: volumeName }));
  if (volume !== undefined) return valueAt(volume.after ?? volume.before, ['spec', 'persistentVolumeReclaimPolicy']);
  // A volume that an administrator has made is retained by default.
  const isStatic =
    storageClassName === '' || valueAt(changes.get(idOf(claim))?.previous, ['spec', 'volumeName']) !== undefined;
  if (isStatic) return 'Retain';
  const own = changes.get(nameKey({ kind: 'StorageClass', name: storageClassName }));
  return own?.previous && valueAt(own.before, ['reclaimPolicy']);
}

function ofVolume(object: KubeObject, { changes, after }: Observed): readonly Finding[] {
  const claim = after.model.around
    .ofKind<PersistentVolumeClaim>('PersistentVolumeClaim')
    .find((each) => isPresent(each) && each.spec.volumeName === object.metadata.name);
  if (claim === undefined || changes.get(idOf(object))?.step?.type !== 'deleted') return [];
  const text = `${titleOf(object)} is deleted while ${titleOf(claim)} is bound to it. It stays Terminating, and the claim gets no other volume.`;
  return [
    {
      kind: 'may-fail',
      reason: 'reference-lost',
      object,
      others: [objectNameOf(claim)],
      text,
      advice: safe('Keep the volume, or use a new claim'),
    },
  ];
}

function ofDefinition(object: KubeObject, { changes }: Observed): readonly Finding[] {
  const { step } = changes.get(idOf(object)) ?? {};
  if (step === undefined) return [];
  const kind = String(valueAt(object, ['spec', 'names', 'kind']));
  const others = [...changes.values()].flatMap(({ name, before }) => (before?.kind === kind ? [name] : []));
  const text = `${toolOf(step)} deletes ${titleOf(object)}, and with it every ${kind} in the cluster.`;
  return [
    {
      kind: 'data-deleted',
      reason: 'definition-deleted',
      object,
      others,
      text,
      advice: keeping('definition', step),
      fails: true,
    },
  ];
}
