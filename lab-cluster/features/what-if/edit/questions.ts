// Finds what an edit leaves open even though its copy ends healthy. What was open before the edit doesn't count.
import type { Service } from '../../../api/core/service/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { changedFields } from '../../forecast/changed-fields.ts';
import { ruledOn } from '../../runner/answers.ts';
import { caveatsOf } from '../../runner/result/caveats.ts';
import { questionTypeOf } from '../../runner/result/file-question.ts';
import type { Caveat } from '../../runner/result/ledger.ts';
import { storeKeyOf, workloadsOf } from '../../runner/waiting.ts';
import type { EditedObject } from './applied-edit.ts';
import { userObjects } from './concerned.ts';
import { type EditedCopy, editedData } from './doubts.ts';
import { namesChangedService } from './hidden-callers.ts';

/** Kubernetes alone acts on these fields of a pod, whatever program runs in it. */
const POD_FIELDS = [
  'nodeSelector',
  'nodeName',
  'affinity',
  'tolerations',
  'topologySpreadConstraints',
  'priorityClassName',
  'imagePullSecrets',
];
const CONTAINER_FIELD = /^(?:imagePullPolicy|resources\.requests|lifecycle\.preStop\.sleep)(?:\.|$)/;
/** These fields and annotations decide which paths a route asks of its backend. */
const ROUTE_FIELD =
  /^(?:path|matches|filters)$|\/.*(?:rewrite|app-root|regex|prefix|middlewares|snippet|backend-protocol)/;
const ASSUMED_EFFECTS: readonly Caveat['type'][] = ['unparsed-option', 'not-simulated'];

/** Whole sentences. `unchanged` is the copy without the edit, and `applied` has all objects of the edited files. */
export function questionsOfEdit(
  copy: EditedCopy,
  unchanged: Cluster,
  applied: readonly EditedObject[],
): readonly string[] {
  const warnings = newWarnings(copy, unchanged);
  const known = new Set(caveatsIn(unchanged, copy.judged).map(({ id }) => id));
  const isRepeated = ({ name }: Caveat): boolean => name === 'despite-risk' && warnings.length > 0;
  const assumed = caveatsIn(copy.cluster, copy.judged).filter(
    (each) => ASSUMED_EFFECTS.includes(each.type) && !known.has(each.id),
  );
  const texts = assumed.filter((each) => !isRepeated(each)).map(({ text }) => text);
  return [...new Set([...warnings, ...halfRenamed(copy.cluster, applied), ...codeNotRun(copy), ...texts])];
}

function caveatsIn(cluster: Cluster, keys: readonly string[]): readonly Caveat[] {
  return caveatsOf(keys.flatMap((key) => ruledOn(cluster, key) ?? []));
}

function newWarnings({ cluster, edited }: EditedCopy, unchanged: Cluster): readonly string[] {
  const keys = [...new Set([...edited.map(({ key }) => key), ...userObjects(cluster).keys()])];
  const known = warningsIn(unchanged, keys);
  return [...warningsIn(cluster, keys)].flatMap(([id, text]) => (known.has(id) ? [] : text));
}

/** Their sentences, by an identity that both copies share. Those about a later update or eviction are left out. */
function warningsIn(cluster: Cluster, keys: readonly string[]): ReadonlyMap<string, string> {
  const model = cluster.parts.application.at();
  const mistakes = keys.flatMap((key) => cluster.objectAt(key) ?? []).flatMap((object) => model.mistakesOf(object));
  return new Map(
    mistakes
      .filter((mistake) => questionTypeOf(mistake) !== undefined)
      .map(({ name, object, path, because }) => [
        [name, storeKeyOf(cluster, object), ...path].join(),
        `${titleOf(object)} may fail: ${because}.`,
      ]),
  );
}

/**
 * An apply deletes nothing, so an object that the files have renamed goes on working under its old name. A new cluster
 * would lack it.
 */
function halfRenamed(cluster: Cluster, applied: readonly EditedObject[]): readonly string[] {
  const model = cluster.parts.application.at();
  const inFiles = new Set(applied.map(({ key }) => key));
  const created = applied.filter(({ before }) => before === undefined).map(({ after }) => after);
  return applied.flatMap(({ key }) => {
    const user = cluster.objectAt(key);
    if (user === undefined) return [];
    const byName = model.linksOf(user).filter(({ wants }) => wants.name !== undefined);
    const outside = byName
      .flatMap(({ targets }) => targets)
      .filter((target) => !inFiles.has(storeKeyOf(cluster, target)));
    return outside.flatMap((old) =>
      created
        .filter((each) => isCopyOf(each, old))
        .map(
          (each) =>
            `${titleOf(each)} looks like a new name for ${titleOf(old)}, but ${titleOf(user)} still uses the old name.`,
        ),
    );
  });
}

function isCopyOf(created: KubeObject, old: KubeObject): boolean {
  if (created.kind !== old.kind || created.metadata.namespace !== old.metadata.namespace) return false;
  if (created.kind === 'ServiceAccount') return true;
  const content = contentOf(created);
  return content.some((part) => part !== undefined) && deepEqual(content, contentOf(old));
}

/** A second Service for the same pods is no copy if it has other ports, another type, or no address. */
function contentOf(object: KubeObject): readonly unknown[] {
  if (object.kind !== 'Service') return [valueAt(object, ['data']), valueAt(object, ['spec', 'resources'])];
  const { selector, type, clusterIP, ports = [] } = (object as Service).spec;
  return [selector, type, clusterIP === 'None', ports.map(({ port }) => port)];
}

function codeNotRun(copy: EditedCopy): readonly string[] {
  const { cluster, judged } = copy;
  return workloadsOf({ cluster, keys: judged }).flatMap(({ object }) => {
    const key = storeKeyOf(cluster, object);
    const isAssumed = caveatsIn(cluster, [key]).some(({ type, name }) => type === 'code-not-run' && name !== 'not-run');
    if (!isAssumed || !reachesProgram(object, copy)) return [];
    return `The effect of this edit depends on the code of ${titleOf(object)}, which kubelab can't run.`;
  });
}

/** Whether the program could tell that the edit has happened. */
function reachesProgram(workload: KubeObject, copy: EditedCopy): boolean {
  const { cluster, edited } = copy;
  const key = storeKeyOf(cluster, workload);
  const leadsHere = (route: KubeObject): boolean =>
    objectsBehind(route, cluster.parts.application.at()).some((each) => storeKeyOf(cluster, each) === key);
  if (editedData(workload, copy) !== undefined) return true;
  const caller = copy.callers.includes(key) ? workloadOf(workload) : undefined;
  if (caller !== undefined && namesChangedService(caller, edited, cluster.parts.application.at().around)) return true;
  return edited.some((each) => (each.key === key ? changesProgram(each) : changesPaths(each) && leadsHere(each.after)));
}

function changesProgram({ before, after }: EditedObject): boolean {
  if (before === undefined) return true;
  return changedFields(workloadOf(before)?.spec, workloadOf(after)?.spec).some(
    ([field = '', _index, ...inContainer]) => {
      if (field === 'containers' || field === 'initContainers') return !CONTAINER_FIELD.test(inContainer.join('.'));
      return !POD_FIELDS.includes(String(field));
    },
  );
}

function changesPaths({ before, after }: EditedObject): boolean {
  if (after.kind !== 'Ingress' && after.kind !== 'HTTPRoute') return false;
  const withAnnotations = (route: KubeObject | undefined): unknown => ({
    ...route,
    metadata: { ...route?.metadata.annotations },
  });
  return changedFields(withAnnotations(before), withAnnotations(after)).some((path) =>
    path.some((step) => ROUTE_FIELD.test(String(step))),
  );
}
