// Decides which stand-ins a change gets, and when. What the change removes gets none, and what it creates replaces its
// stand-in.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { KubeApi } from '../../../clients/kubectl/kube-api.ts';
import { objectPath, resourceByKind } from '../../../clients/kubectl/resources.ts';
import { isMap } from '../../../clients/kubectl/values.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { takesAnyController } from '../../../manifests/project/needs/ingress-needs.ts';
import type { Need, StandInManifest } from '../../../manifests/project/needs/need-types.ts';
import type { Written } from '../../try/trial.ts';
import type { Side } from '../change-types.ts';

export type Sides = Readonly<Record<Side, Written>>;

/** Their deletion would take other objects with it, so the tool writes over the stand-in. */
const CONTAINERS = ['Namespace', 'CustomResourceDefinition'];

export function creates({ release }: Written, need: Need): boolean {
  return release.objects.some((manifest) => release.isManifestOf(manifest, need));
}

/** For both versions, before the previous one starts. */
export function earlyNeeds({ previous, next }: Sides): readonly Need[] {
  // A claim cannot be replaced while a pod mounts it.
  const old = previous.needs.filter((need) => need.kind !== 'PersistentVolumeClaim' || !creates(next, need));
  const needs = new Map(old.map((need) => [nameKey(need), need]));
  for (const need of next.needs.filter((each) => !creates(previous, each))) {
    const earlier = needs.get(nameKey(need));
    // Both versions run on one cluster, so a new hint also tells which ingress controller the old version has had.
    const isReplaced =
      need.standIn.isKinder === true ||
      (earlier !== undefined && takesAnyController(earlier) && !takesAnyController(need));
    const same = isReplaced ? undefined : earlier;
    const manifests = same?.standIn.manifests?.map(
      (each, index) => united(each, need.standIn.manifests?.[index]) as StandInManifest,
    );
    needs.set(nameKey(need), same && manifests ? { ...same, standIn: { ...same.standIn, manifests } } : need);
  }
  return [...needs.values()];
}

/** An operator now makes what the files had, as when an ExternalSecret replaces a Secret. */
export function lateNeeds({ previous, next }: Sides): readonly Need[] {
  return next.needs.filter((need) => need.madeFrom !== undefined && creates(previous, need) && !creates(next, need));
}

/** It has the keys, ports and versions that either side uses. */
function united(first: unknown, second: unknown): unknown {
  if (isMap(first) && isMap(second))
    return Object.fromEntries(
      Object.keys({ ...first, ...second }).map((key) => [key, united(first[key], second[key])]),
    );
  if (!Array.isArray(first) || !Array.isArray(second)) return first ?? second;
  const isSame = (left: unknown, right: unknown): boolean =>
    deepEqual(left, right) ||
    ['name', 'port'].some(
      (key) => valueAt(left, [key]) !== undefined && valueAt(left, [key]) === valueAt(right, [key]),
    );
  const added: readonly unknown[] = second.filter((item) => !first.some((each) => isSame(each, item)));
  return [
    ...first.map((item) =>
      united(
        item,
        second.find((each) => isSame(each, item)),
      ),
    ),
    // A definition stores only one version.
    ...added.map((item) => (isMap(item) && item['storage'] === true ? { ...item, storage: false } : item)),
  ];
}

export async function retireStandIns(api: KubeApi, { previous, next }: Sides): Promise<void> {
  await deleteStandIns(
    api,
    previous.needs.filter((need) => !CONTAINERS.includes(need.kind) && creates(next, need)),
  );
}

/** The garbage collector deletes a Secret together with the resource that owns it. */
export async function deleteOwnedStandIns(
  api: KubeApi,
  { previous, next }: Sides,
  steps: readonly Step[],
): Promise<void> {
  const owners = steps.flatMap((step) => (step.type === 'deleted' && ownsItsSecret(step.before) ? step.before : []));
  const isOwned = ({ madeFrom, namespace }: Need): boolean =>
    owners.some(
      ({ kind, metadata }) =>
        kind === madeFrom?.kind && metadata.name === madeFrom.name && metadata.namespace === namespace,
    );
  const isStillMade = (need: Need): boolean =>
    next.needs.some((each) => nameKey(each) === nameKey(need) && each.madeFrom !== undefined);
  await deleteStandIns(
    api,
    previous.needs.filter((need) => isOwned(need) && !isStillMade(need)),
  );
}

export function ownsItsSecret(maker: KubeObject): boolean {
  if (maker.kind === 'ExternalSecret')
    return (valueAt(maker, ['spec', 'target', 'creationPolicy']) ?? 'Owner') === 'Owner';
  return (
    maker.kind === 'SealedSecret' &&
    !JSON.stringify(maker).includes('sealedsecrets.bitnami.com/skip-set-owner-references')
  );
}

async function deleteStandIns(api: KubeApi, needs: readonly Need[]): Promise<void> {
  for (const { apiVersion, kind, metadata } of needs.flatMap(({ standIn }) => standIn.manifests ?? [])) {
    const resource = resourceByKind(apiVersion, kind);
    if (resource === undefined) continue;
    const path = objectPath(resource, metadata.namespace, metadata.name);
    const stored = (await api.request({ method: 'GET', path })).body as KubeObject;
    if (stored.kind === kind && standInTexts(stored).length > 0) await api.request({ method: 'DELETE', path });
  }
}
