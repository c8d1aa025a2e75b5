// Finds the Flux and Argo CD objects that name a dependency, a source, values or a path in vain.
import type { ObjectName } from '../../../../manifests/application/model-types.ts';
import { stringAt, valueAt } from '../../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../../../manifests/validation/field-ranges.ts';
import { fieldOf, ownerName } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import { mayShareNamespace, type Search, type Setting } from './setting.ts';
import { safe } from '../../../../base/text/repair-harm.ts';

interface Reference extends ObjectName {
  readonly path: FieldPath;
  readonly key: string;
}

/** Each field has one reference, or a list of them. */
function referencesAt({ object }: Owner, ...fields: readonly string[]): readonly Reference[] {
  const paths = fields
    .map((field) => ['spec', ...field.split('.')])
    .flatMap((path): readonly FieldPath[] => [path, ...object.list(...path).map((_, index) => [...path, index])]);
  return paths.flatMap((path) => {
    const [kind = object.kind ?? '', name, namespace = object.text('metadata', 'namespace')] = [
      'kind',
      'name',
      'namespace',
    ].map((field) => object.text(...path, field));
    const key = `${kind}/${namespace}/${name}`;
    const isNeeded = name !== undefined && !key.includes('$') && object.at(...path, 'optional') !== true;
    return isNeeded ? [{ kind, name, namespace, key, path: [...path, 'name'] }] : [];
  });
}

/** Flux's installation creates these itself. */
function isOfFlux({ name, namespace = name }: ObjectName): boolean {
  return name === 'flux-system' && namespace === name;
}

export const missingDependencies: Search = (owner, here, old) =>
  referencesAt(owner, 'dependsOn').flatMap((wanted) => {
    if (isOfFlux(wanted) || here.owners(wanted, owner).length > 0) return [];
    const [removed] = old.owners(wanted, owner, here);
    const [other] = here.owners({ ...wanted, namespace: undefined }, owner).map(ownerName);
    const lack = other
      ? ` in the namespace ${wanted.namespace}, but the files create it in ${other.namespace}`
      : `, which ${removed ? 'this change removes' : 'the files do not create'}`;
    return {
      reason: 'missing-dependency',
      key: wanted.key,
      text: `depends on ${wanted.kind} ${wanted.name}${lack}. Without that dependency, it applies nothing.`,
      advice: other
        ? safe(`Set the namespace in dependsOn to ${other.namespace}`)
        : safe('Correct or remove this entry of dependsOn'),
      isProven: removed?.parent?.delivery.options.prunes === true && removed.delivery.resists?.pruning !== true,
      place: () => fieldOf(owner, wanted.path),
    };
  });

/** All that `owner` waits for, also through others. */
function dependenciesOf(owner: Owner, here: Setting): ReadonlySet<Owner> {
  const direct = (each: Owner): readonly Owner[] =>
    (each.delivery.options.dependsOn ?? [])
      .map((unit) => here.owners(unit, each))
      .flatMap((found) => (found.length === 1 ? found : []));
  const reached = new Set(direct(owner));
  for (const each of reached) for (const next of direct(each)) reached.add(next);
  return reached;
}

export const dependencyCycles: Search = (owner, here, old) => {
  const twin = old.twinOf(owner, here);
  const added = referencesAt(owner, 'dependsOn').filter(
    ({ key }) => !twin || !referencesAt(twin, 'dependsOn').some((each) => each.key === key),
  );
  return added.flatMap((wanted) => {
    const [target, another] = here.owners(wanted, owner);
    if (target === undefined || another !== undefined) return [];
    const awaited = new Set([target, ...dependenciesOf(target, here)]);
    const { parent } = owner;
    const isProven = awaited.has(owner);
    if (!isProven && !(parent?.object.at('spec', 'wait') === true && awaited.has(parent))) return [];
    const how = isProven ? 'which depends on it in turn' : `but ${parent?.object.name} applies it with wait: true`;
    return {
      reason: 'dependency-cycle',
      key: wanted.key,
      text: `depends on ${wanted.kind} ${wanted.name}, ${how}. They wait for each other.`,
      advice: safe('Remove one of these dependencies'),
      // An expression can replace the usual test for readiness.
      isProven:
        isProven &&
        ![...awaited].some(({ object }) =>
          object.list('spec', 'dependsOn').some((each) => stringAt(each, 'readyExpr')),
        ),
      place: () => fieldOf(owner, wanted.path),
    };
  });
};

/** One in another namespace is the mistake `source-in-other-namespace`. */
export const missingSources: Search = (owner, here, old) =>
  referencesAt(owner, 'sourceRef', 'chartRef', 'chart.spec.sourceRef').flatMap((wanted) => {
    if (
      wanted.name === 'flux-system' ||
      !wanted.kind.endsWith('Repository') ||
      here.objects({ ...wanted, namespace: undefined }).length > 0
    )
      return [];
    const isRemoved = old.objects(wanted).length > 0;
    // Only a repository that keeps such sources is expected to have this one.
    if (!isRemoved && here !== old && here.mentions(`\nkind: ${wanted.kind}`).length === 0) return [];
    return {
      reason: 'missing-source',
      key: wanted.key,
      text: `needs ${wanted.kind} ${wanted.name}, which ${isRemoved ? 'this change removes' : 'the files do not create'}. Without that source, it applies nothing.`,
      advice: safe(`Add the ${wanted.kind} to a kustomization, or correct its name`),
      place: () => fieldOf(owner, wanted.path),
    };
  });

export const misplacedValues: Search = (owner, here) =>
  referencesAt(owner, 'postBuild.substituteFrom', 'valuesFrom').flatMap((wanted) => {
    if (here.objects(wanted).length > 0) return [];
    const makers = here.mentions(`name: ${wanted.name}`).flatMap(({ text, namespace }) => {
      if (!/^kind: (\w+)/m.exec(text)?.[1]?.endsWith(wanted.kind)) return [];
      const [metadata, target] = [['metadata'], ['spec', 'target']].map((path) => valueAt(here.parsed(text), path));
      const isCopied = /reflector\.|replicator\.|kubed\.|^kind: Cluster/m.test(text);
      const isIt = (stringAt(target, 'name') ?? stringAt(metadata, 'name')) === wanted.name;
      return isIt ? [{ namespace: isCopied ? undefined : (stringAt(metadata, 'namespace') ?? namespace) }] : [];
    });
    if (makers.length === 0 || makers.some((each) => mayShareNamespace(each, wanted))) return [];
    return {
      reason: 'values-in-other-namespace',
      key: wanted.key,
      text: `reads ${wanted.kind} ${wanted.name} from its own namespace ${wanted.namespace}, but the files create it in ${makers[0]?.namespace}. Without a copy, it fails and applies nothing.`,
      advice: safe(`Create the ${wanted.kind} in ${wanted.namespace}`),
      place: () => fieldOf(owner, wanted.path),
    };
  });

export const lostHealthChecks: Search = (owner, here, old) =>
  referencesAt(owner, 'healthChecks')
    .filter(
      (wanted) =>
        owner.object.at('spec', 'wait') !== true && here.objects(wanted).length === 0 && old.objects(wanted).length > 0,
    )
    .map((wanted) => ({
      reason: 'missing-health-check',
      key: wanted.key,
      text: `checks the health of ${wanted.kind} ${wanted.name}, which leaves the files. Without that object it never becomes ready, and blocks its dependents.`,
      advice: safe('Correct or remove this entry of healthChecks'),
      place: () => fieldOf(owner, wanted.path),
    }));

export const missingPaths: Search = (owner) =>
  owner.leftOut
    .filter(({ type }) => type === 'missing path')
    .map(({ name, place }) => ({
      reason: 'missing-path',
      key: name,
      text: `cannot find ${name} in this repository. Without it, it fails, and neither applies nor prunes anything.`,
      advice: safe('Correct the path, or restore the files'),
      place: () => place ?? fieldOf(owner, ['kind']),
    }));
