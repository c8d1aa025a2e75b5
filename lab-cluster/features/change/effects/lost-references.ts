// Finds the objects that still name what the change deletes, where no pod and no request has shown what follows.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { settingsOf } from '../../../manifests/application/container-settings.ts';
import { allAddressesOf } from '../../../manifests/application/links/address-link.ts';
import { secretMakers } from '../../../manifests/application/look-up.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { secretMakerOf } from '../../../manifests/project/needs/makers.ts';
import { ownsItsSecret } from '../run/needs.ts';
import { mayMakeObjects } from '../watch/custom-kinds.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, namesakeIn } from '../watch/snapshot.ts';
import { titlesOf } from '../watch/words.ts';

export function lostReferences(observed: Observed): readonly Finding[] {
  const { before, after } = observed;
  const named = ['ConfigMap', 'Secret', 'PersistentVolumeClaim', 'ServiceAccount', 'Service'].flatMap((kind) =>
    before.model.around.ofKind(kind),
  );
  const deleted = [...named, ...secretsOfDeletedOwners(observed)].filter(
    (each) => namesakeIn(after, each) === undefined,
  );
  return [...after.rulings.values()].flatMap(({ object }): readonly Finding[] => {
    const gone = deleted.filter((each) => isNamedBy(object, each, observed));
    if (gone.length === 0) return [];
    const text = `${titleOf(object)} still names ${titlesOf(gone)}, which this change deletes.`;
    const advice = safe(`Keep ${titlesOf(gone)}, or stop using it`);
    return [{ kind: 'may-fail', reason: 'reference-lost', object, others: gone.map(objectNameOf), text, advice }];
  });
}

/** A Secret that only a custom resource names has no stand-in in the cluster. */
function secretsOfDeletedOwners({ before, after }: Observed): readonly KubeObject[] {
  const secrets = [...before.model.around.index(secretMakers)].flatMap(([name, makers]) =>
    makers
      .filter((maker) => ownsItsSecret(maker) && namesakeIn(after, maker) === undefined)
      .map(({ metadata }): KubeObject => ({ apiVersion: 'v1', kind: 'Secret', metadata: { ...metadata, name } })),
  );
  return secrets.filter((secret) => secretMakerOf(objectNameOf(secret), after.model.around) === undefined);
}

function isNamedBy(object: KubeObject, target: KubeObject, { after: { model } }: Observed): boolean {
  const [{ name, namespace }, workload] = [target.metadata, workloadOf(object)];
  const isNeighbour = object.metadata.namespace === namespace;
  if (mayMakeObjects(object))
    return (
      isNeighbour &&
      name !== object.metadata.name &&
      JSON.stringify(valueAt(object, ['spec']) ?? {}).includes(`:"${name}"`)
    );
  if (workload === undefined) return false;
  // A run needs only the Services in what is surely an address. This one existed, so a weaker sign is enough.
  if (target.kind === 'Service') {
    const fullName = new RegExp(`^[^#\\n]*(?<![\\w-])${name}\\.${namespace}(?:\\.svc\\b|:\\d)`, 'm');
    const settings = workload.containers.map((placed) => settingsOf(workload, placed, model.around));
    const texts = settings.flatMap(({ variables, words, files }) => [
      ...variables.values(),
      ...words,
      ...files.values(),
    ]);
    return (
      texts.some(({ text }) => fullName.test(text)) ||
      (isNeighbour && allAddressesOf(workload, model.around).some(({ host }) => host === name))
    );
  }
  const hasNoPods = valueAt(object, ['spec', 'replicas']) === 0 || valueAt(object, ['spec', 'suspend']) === true;
  const needed = model
    .linksOf(object)
    .filter(({ path }) => valueAt(object, [...path.slice(0, -1), 'optional']) !== true);
  return hasNoPods && needed.some(({ wants }) => nameKey(wants) === idOf(target));
}
