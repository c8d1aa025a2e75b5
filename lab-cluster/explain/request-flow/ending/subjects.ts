// Finds the objects whose verdict ends a flow, and the later action that closes it.
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { StepDraft } from '../step-rule.ts';
import type { FlowSource } from '../flow-source.ts';
import type { SpanTree } from '../span-tree.ts';
import { distinct } from '../wording.ts';
import { isSystemObject, isWorkload, namedObjects, ownerAfter, pathOf, topOwner } from '../owners.ts';
import { failuresOf } from '../../view-model/problem-rows.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { isAdmissionRule } from '../lifted-refusals.ts';

const MAX_SUBJECTS = 50;
const MAX_COMPARED = 200;
const USERS = ['Deployment', 'StatefulSet', 'DaemonSet', 'CronJob', 'Job', 'Pod', 'Ingress', 'HTTPRoute'];

/** What the user wrote, and the workloads and Services that the action affected. Workloads come first. */
export function subjectsOf(tree: SpanTree, steps: readonly StepDraft[]): readonly string[] {
  const { source, startUs } = tree;
  const written = namedObjects(tree).slice(0, MAX_SUBJECTS);
  const named = steps.flatMap(({ objects, atUs }) =>
    objects.map((object) => ({ object: object.split('/', 3).join('/'), atUs })),
  );
  const touched = named.flatMap(({ object, atUs }) => {
    if (!isWorkload(object) && !object.startsWith('services/')) return [];
    const stored = source.objectAt(object, atUs) ?? source.objectAt(object, startUs);
    return stored ? [topOwner(source, object, stored, atUs)] : [];
  });
  const nodes = distinct(named.map(({ object }) => object)).filter(
    (object) => object.startsWith('nodes/') && (written.length === 0 || written.includes(object)),
  );
  const hosted = (nodes.length === 0 || written.length > 0 ? [] : source.listAt<Pod>('pods', startUs))
    .filter(({ spec }) => nodes.includes(`nodes/${spec.nodeName}`))
    .map((pod) => topOwner(source, `pods/${keyOf(pod)}`, pod, startUs));
  const users = written.some(isWorkload) ? [] : [...usersOf(source, written, startUs), ...concerned(tree, written)];
  const affected = [...written, ...touched, ...users, ...hosted].filter(
    (object) => !isSystemObject(object) || isSystemObject(written[0] ?? ''),
  );
  const all = distinct([...(affected.length > 0 ? affected : touched), ...nodes]);
  const rank = (object: string): number => (object.startsWith('pods/') ? 1 : isWorkload(object) ? 0 : 2);
  return all.slice(0, MAX_SUBJECTS).sort((one, other) => rank(one) - rank(other));
}

/**
 * The instant before the first action after `fromUs` that changes a subject, something that it links to, a node or a
 * component.
 */
export function closedUs(
  { source, laterActions }: SpanTree,
  subjects: readonly string[],
  fromUs: Micros,
): Micros | undefined {
  const candidates = laterActions.filter(
    ({ startUs, written, changesProcesses }) => startUs >= fromUs && (changesProcesses || written.size > 0),
  );
  if (candidates.length === 0) return undefined;
  const application = source.application(fromUs);
  const links = subjects
    .flatMap((object) => source.objectAt(object, fromUs) ?? [])
    .flatMap((stored) => application.linksOf(stored));
  const related = new Set([
    ...subjects,
    ...links.flatMap(({ wants, targets }) => [
      pathOf(source, wants),
      ...targets.map(({ kind, metadata }) => pathOf(source, { ...metadata, kind })),
    ]),
  ]);
  const isRelated = (object: string, revision: number): boolean =>
    related.has(object) || related.has(ownerAfter(source, object, revision, fromUs));
  // Nodes decide why a pod is pending.
  const closing = candidates.find(
    ({ written, changesProcesses }) =>
      changesProcesses ||
      [...written].some(([object, revision]) => object.startsWith('nodes/') || isRelated(object, revision)),
  );
  return closing && Math.max(fromUs, closing.startUs - 1);
}

/** The workloads and routes that need one of the objects. */
function usersOf(source: FlowSource, objects: readonly string[], timeUs: Micros): readonly string[] {
  if (objects.length === 0) return [];
  const application = source.application(timeUs);
  return USERS.flatMap((kind) => application.around.ofKind(kind))
    .filter(
      (each) =>
        !each.metadata.ownerReferences?.length &&
        application.linksOf(each).some(({ wants }) => objects.includes(pathOf(source, wants))),
    )
    .map(({ kind, metadata }) => pathOf(source, { ...metadata, kind }));
}

/**
 * The workloads and routes for which the user's writes have made or ended a mistake, and those that wait for a changed
 * rule of admission.
 */
function concerned(tree: SpanTree, written: readonly string[]): readonly string[] {
  const { source, startUs } = tree;
  const storedUs = tree.userWrites().at(-1)?.commit.endUs;
  if (storedUs === undefined) return [];
  const [before, after] = [source.application(startUs), source.application(storedUs)];
  const isRule = written.some(isAdmissionRule);
  const candidates = USERS.flatMap((kind) => before.around.ofKind(kind)).filter(
    ({ metadata }) => !metadata.ownerReferences?.length,
  );
  return candidates.slice(0, MAX_COMPARED).flatMap((old) => {
    const object = pathOf(source, { ...old.metadata, kind: old.kind });
    const now = isSystemObject(object) ? undefined : source.objectAt(object, storedUs);
    if (now === undefined) return [];
    const { total, wanted } = workloadCounts(old);
    const wasRefused =
      isRule && old.kind !== 'Pod' && total < wanted && tree.whyBefore(object)?.cause?.name === 'pods-refused';
    return wasRefused || failuresOf(before, old).length !== failuresOf(after, now).length ? [object] : [];
  });
}
