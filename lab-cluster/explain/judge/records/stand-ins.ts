// Reads what the runner has noted on each stand-in that it supplied. An object inherits the notes of all that it needs,
// routes to or calls, because no run makes every call that the real program would. The kubelet's records add the
// stand-ins that are gone, but whose values a container still has.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { NODE_STAND_INS, standInTexts, SUBSTITUTE } from '../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { distinctAssumptions } from '../../../manifests/application/assumptions/wording/define.ts';
import type { AssumedWords, Assumption } from '../../../manifests/application/model-types.ts';
import type { Surroundings } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { WhySource } from '../question.ts';
import { runAssumptions } from '../wording/assumptions.ts';
import type { Assumed } from './containers.ts';

/** Simplified: a stand-in behind more objects than this is not found. */
const MAX_OBJECTS = 200;
/** These only have to exist. A program that lacks a right gets a refusal, which "why?" judges by itself. */
const ONLY_NAMED: ReadonlySet<string> = new Set([
  'Namespace',
  'ServiceAccount',
  'Role',
  'ClusterRole',
  'PriorityClass',
]);

export function standInAssumptions(object: KubeObject, application: Application): readonly Assumption[] {
  const basis = basisOf(object, application);
  if (basis.length === 0) return [];
  const described = (annotation: string): AssumedWords => runAssumptions.annotated({ annotation });
  const assumed = basis.flatMap((each) => [
    ...(each === object || canChangeResult(each, basis) ? standInTexts(each).map(described) : []),
    ...ofNodes(each, application.around),
  ]);
  const named = (name: Assumption['name'], all: readonly AssumedWords[]): readonly Assumption[] =>
    distinctAssumptions(all).map((words) => ({ name, about: 'setting', object, path: ['kind'], ...words }));
  return [...named('stand-in', assumed), ...named('substitute', basis.flatMap(substituteTexts).map(described))];
}

/** The stand-ins that the pod's containers have started with, and that the user has replaced or deleted since. */
export function formerStandIns(pod: Pod, source: WhySource): readonly Assumed[] {
  return (source.standInsRead?.(pod) ?? []).flatMap((read) => {
    const wanted = { kind: read.kind === 'secret' ? 'Secret' : 'ConfigMap', name: read.name };
    const present = source.application().around.named({ ...wanted, namespace: pod.metadata.namespace });
    if (present.some((object) => standInTexts(object).length > 0)) return [];
    return [{ name: 'stand-in', ...runAssumptions.formerStandIn(wanted) }];
  });
}

function canChangeResult({ kind }: KubeObject, basis: readonly KubeObject[]): boolean {
  return kind === 'StorageClass' ? basis.some(asksForSharedStorage) : !ONLY_NAMED.has(kind);
}

/** Every class has disks for one node, but only some have shared storage. */
function asksForSharedStorage(object: KubeObject): boolean {
  const claims = [object, valueAt(object, ['spec', 'volumeClaimTemplates'])].flat();
  return claims
    .flatMap((claim) => valueAt(claim, ['spec', 'accessModes']))
    .some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany');
}

function substituteTexts({ metadata }: KubeObject): readonly string[] {
  return metadata.annotations?.[SUBSTITUTE]?.split('\n') ?? [];
}

/** The object, and all that it needs, routes to or calls, nearest first. Empty if there are no stand-ins at all. */
export function basisOf(object: KubeObject, { linksOf, around }: Application): readonly KubeObject[] {
  if (!around.index(hasStandIns)) return [];
  const found = new Set([object, around.topOwner(object)]);
  const called = new Set<KubeObject>();
  for (const each of found) {
    if (found.size > MAX_OBJECTS) break;
    for (const { role, targets } of linksOf(each))
      for (const target of role === 'governs' ? [] : targets) (role === 'calls' ? called : found).add(target);
  }
  return [...found, ...called];
}

function hasStandIns(around: Surroundings): boolean {
  return (
    around.index(nodeKeys).length > 0 ||
    around.objects.some((object) => standInTexts(object).length + substituteTexts(object).length > 0)
  );
}

function nodeKeys(around: Surroundings): readonly string[] {
  return [
    ...new Set(
      around.ofKind('Node').flatMap(({ metadata }) => metadata.annotations?.[NODE_STAND_INS]?.split(',') ?? []),
    ),
  ];
}

function ofNodes(object: KubeObject, around: Surroundings): readonly AssumedWords[] {
  const keys = around.index(nodeKeys);
  const spec = keys.length === 0 ? undefined : workloadOf(object)?.spec;
  if (spec === undefined) return [];
  const asked = JSON.stringify([
    spec.nodeSelector,
    spec.affinity?.nodeAffinity,
    spec.containers.map(({ resources }) => resources),
  ]);
  return keys.filter((key) => asked.includes(`"${key}"`)).map((key) => runAssumptions.specialNodes({ key }));
}
