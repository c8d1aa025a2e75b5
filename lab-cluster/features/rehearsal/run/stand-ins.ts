// Gives the cluster of a run the same stand-ins as `kubelab try`, and notes them as assumptions.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { correctedNeeds } from '../../../manifests/project/config/corrected-needs.ts';
import { assumptionText, uncheckedKeysText } from '../../../manifests/project/needs/need-text.ts';
import type { Need } from '../../../manifests/project/needs/need-types.ts';
import { modelWithNeeds } from '../../../manifests/project/needs/needs.ts';
import { isNamed, isNamespace, type Release } from '../../../manifests/project/release.ts';
import { deleteReplacedClasses, missingNeeds, supplyNeeds } from '../../runner/supply.ts';
import { defaultClassNeeds, imageNeeds, withKinderDisks } from '../../../manifests/project/needs/local-needs.ts';
import type { RehearsalRun } from './rehearsal-run.ts';

const knownNeeds = new WeakMap<Release, readonly Need[]>();

/** A stand-in would hide that a folder stays behind on its node. */
function keepsFindings({ kind }: Need): boolean {
  return kind !== 'host path';
}

/** Those of both versions. */
export function needsOfRun({ setup, cluster }: RehearsalRun): readonly Need[] {
  const { release, previous, leftOut = [], needs: corrections, suppliesPlatform } = setup;
  const known = knownNeeds.get(release);
  if (known !== undefined) return known;
  const { application, needs: found } = modelWithNeeds({
    kubernetes: cluster.parts.store.release,
    manifests: [...release.objects, ...(previous?.objects ?? [])],
    namespace: release.namespace,
    leftOut,
    images: cluster.parts.images,
  });
  const corrected = correctedNeeds(found, corrections, release.namespace).filter(keepsFindings);
  const needs = suppliesPlatform
    ? withKinderDisks([...corrected, ...defaultClassNeeds(application), ...imageNeeds(application)], application)
    : corrected;
  knownNeeds.set(release, needs);
  return needs;
}

export async function installStandIns(run: RehearsalRun): Promise<void> {
  const { release, previous } = run.setup;
  const own = [...[previous, release].flatMap(namespacesOf), ...plainDefinitions(run)];
  await run.installer.apply(own, { source: 'stand-ins', namespace: release.namespace });
  await deleteReplacedClasses(run.api, needsOfRun(run));
  const needs = await missingNeeds(run.api, needsOfRun(run));
  for (const need of needs) run.assumptions.add(`${assumptionText(need)}.`);
  for (const text of needs.flatMap((need) => uncheckedKeysText(need) ?? [])) run.assumptions.add(`${text}.`);
  if (needs.some(({ standIn }) => standIn.addOn?.endsWith('Controller')))
    run.assumptions.add('The controller of the routes does not fail itself, and follows the pods at once.');
  await supplyNeeds(run.api, needs, run.cluster);
}

/** Stand-ins may need them before the application comes. With these marks, helm adopts those of its chart. */
function namespacesOf(version: Release | undefined): readonly unknown[] {
  return (version?.parts ?? []).flatMap(({ source, manifests }) => {
    const chart = 'rendered' in source ? source.rendered.request : undefined;
    const marks = chart && {
      labels: { 'app.kubernetes.io/managed-by': 'Helm' },
      annotations: { 'meta.helm.sh/release-name': chart.name, 'meta.helm.sh/release-namespace': chart.namespace },
    };
    const names = manifests.filter(isNamespace).map((manifest) => valueAt(manifest, ['metadata', 'name']));
    const ofRelease =
      chart === undefined || chart.namespace === 'default' || names.includes(chart.namespace)
        ? []
        : [{ name: chart.namespace }];
    return [...ofRelease, ...names.map((name) => ({ name, ...marks }))].map((metadata) => ({
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata,
    }));
  });
}

/**
 * Those of the previous version come first, and those that only the new one has. helm installs the definitions of a
 * chart itself.
 */
function plainDefinitions({ setup: { release, previous }, assumptions }: RehearsalRun): readonly KubeObject[] {
  const isDefinition = ({ kind }: KubeObject): boolean => kind === 'CustomResourceDefinition';
  const definitionsOf = (version: Release | undefined): readonly KubeObject[] => {
    const plain =
      version?.parts.filter(({ source }) => 'text' in source || source.rendered.source.type === 'overlay') ?? [];
    return plain.flatMap(({ manifests }) => manifests.filter(isNamed).filter(isDefinition));
  };
  const earlier = (previous?.objects ?? []).filter(isDefinition).map(({ metadata }) => metadata.name);
  const definitions = [
    ...definitionsOf(previous),
    ...definitionsOf(release).filter(({ metadata }) => !earlier.includes(metadata.name)),
  ];
  const objects = [...release.objects, ...(previous?.objects ?? [])];
  if (definitions.some((each) => objects.some(({ kind }) => kind === valueAt(each, ['spec', 'names', 'kind']))))
    assumptions.add(
      'The CustomResourceDefinitions are installed before their objects. One kubectl apply for both can fail at first.',
    );
  return definitions;
}
