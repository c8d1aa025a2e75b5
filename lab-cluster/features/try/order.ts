// Puts manifests into an order in which a new cluster accepts them, and finds where the user's own tool would not.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { dataReferencesOf } from '../../manifests/application/references.ts';
import { kindsWithPods, workloadOf } from '../../manifests/application/workload.ts';
import { stringAt } from '../../clients/kubectl/values.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { isChart } from '../../manifests/project/installer.ts';
import { isClusterWide } from '../../manifests/project/needs/definition-needs.ts';
import { isNamed, type ReleasePart } from '../../manifests/project/release.ts';
import { hooksOf } from '../runner/hooks.ts';
import { lateNamespacesIn } from '../runner/order.ts';
import { duplicateCauses } from './duplicates.ts';
import { defineWording, type Found } from './finding.ts';
import { ownerCauses } from './owner-causes.ts';
import { isDelivered, linesOfField, type Written } from './trial.ts';

/**
 * `after-start`: hooks that expect a running application. `dry-run`: webhooks and aggregated APIs, whose server is
 * mostly a placeholder that would block other objects. `never`: hooks for tests, upgrades and deletions.
 */
export type Stage = 'definitions' | 'classes' | 'settings' | 'workloads' | 'after-start' | 'dry-run' | 'never';

const diagnoses = defineWording({
  lateDefinition: ({ user }: { user: KubeObject }) => ({
    text: `${failureAt(user)} needs this definition.`,
    advice: 'Apply the definition first, with a command of its own',
  }),
  lateNamespace: ({ first, name }: { first: KubeObject; name: string }) => ({
    text: `${failureAt(first)} comes before its Namespace ${name}.`,
    advice: 'Apply the Namespace first, or name its file 00-namespace.yaml',
  }),
  earlyHook: ({ object, kind, name }: { object: KubeObject; kind: string; name: string }) => ({
    text: `${object.kind} ${object.metadata.name} makes helm install fail: this pre-install hook needs ${kind} ${name}, which helm creates after it.`,
    advice: `Make ${kind} ${name} a pre-install hook too, or use post-install`,
  }),
});

export function stageOf(manifest: unknown): Stage {
  const kind = stringAt(manifest, 'kind') ?? '';
  const hooks = hooksOf(manifest);
  if (hooks !== undefined && !/install|Sync(?!Fail)/.test(hooks)) return 'never';
  if (kind === 'Namespace' || kind === 'CustomResourceDefinition') return 'definitions';
  if (kind.endsWith('WebhookConfiguration') || kind === 'APIService') return 'dry-run';
  if (kind.endsWith('Class') || kind === 'PersistentVolume') return 'classes';
  if (!kindsWithPods.includes(kind)) return 'settings';
  return /post-install|PostSync/.test(hooks ?? '') ? 'after-start' : 'workloads';
}

export function orderCauses(written: Written): readonly Found[] {
  const { parts } = written.release;
  const objectsOf = ({ manifests }: ReleasePart): readonly KubeObject[] => manifests.filter(isNamed);
  const charts = parts.filter(({ source }) => isChart(source));
  // Flux and Argo CD sort the objects themselves.
  const plain = parts.filter((part) => 'text' in part.source && !isDelivered(written, part)).flatMap(objectsOf);
  const ofOwners = ownerCauses(written);
  return [
    ...ofOwners,
    ...duplicateCauses(written, ofOwners),
    ...lateDefinitions(written, plain),
    ...charts.flatMap((chart) => earlyHooks(written, objectsOf(chart))),
  ];
}

function failureAt({ kind, metadata }: KubeObject): string {
  return `One kubectl apply -f of these files would fail at first: ${kind} ${metadata.name}`;
}

function lateDefinitions(written: Written, objects: readonly KubeObject[]): readonly Found[] {
  const warning = (object: KubeObject, cause: Pick<Found, 'name' | 'text' | 'advice'>): Found => ({
    ...cause,
    type: 'warning',
    places: linesOfField(written, object, []),
    objects: [],
  });
  const namespaceOf = (each: KubeObject): string | undefined =>
    isClusterWide(each, written.model.around) ? undefined : each.metadata.namespace;
  const ofNamespaces = lateNamespacesIn(objects, namespaceOf).map(({ object, first }) =>
    warning(object, { name: 'late-namespace', ...diagnoses.lateNamespace({ first, name: object.metadata.name }) }),
  );
  const definitions = objects.filter(
    (each) => each.kind === 'CustomResourceDefinition' && stageOf(each) === 'definitions',
  );
  const ofKinds = definitions.flatMap((object) => {
    const kind = valueAt(object, ['spec', 'names', 'kind']);
    const user = objects.find(
      (each) => each.kind === kind && object.metadata.name.endsWith(`.${each.apiVersion.split('/')[0]}`),
    );
    return user === undefined
      ? []
      : warning(object, { name: 'late-definition', ...diagnoses.lateDefinition({ user }) });
  });
  return [...ofNamespaces, ...ofKinds];
}

/** helm waits for a pre-install hook before it creates the chart's other objects. */
function earlyHooks(written: Written, chart: readonly KubeObject[]): readonly Found[] {
  const { model, release } = written;
  const hooks = chart.filter((each) => /^(?:Job|Pod)$/.test(each.kind) && hooksOf(each)?.includes('pre-install'));
  return hooks
    .flatMap((hook) => model.around.named(objectNameOf(hook)).flatMap((object) => workloadOf(object) ?? []))
    .flatMap((workload): readonly Found[] => {
      const { object } = workload;
      const optional = dataReferencesOf(workload).filter(({ isOptional }) => isOptional);
      const late = model.linksOf(object).find(({ role, wants, path }) => {
        const own = chart.filter((each) => release.isManifestOf(each, wants));
        const isNeeded =
          role === 'needs' && !path.includes('imagePullSecrets') && !optional.some(({ name }) => name === wants.name);
        return isNeeded && own.length > 0 && own.every((each) => hooksOf(each)?.includes('pre-install') !== true);
      });
      if (late === undefined) return [];
      const { kind, name } = late.wants;
      return [
        {
          type: 'mistake',
          name: 'rejected',
          ...diagnoses.earlyHook({ object, kind, name }),
          places: linesOfField(written, object, late.path),
          objects: [objectNameOf(object)],
        },
      ];
    });
}
