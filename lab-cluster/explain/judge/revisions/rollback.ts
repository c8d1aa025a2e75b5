// Offers a rollback if a change to the template has brought the problem, and an earlier revision is known to have
// worked.
import { isPodActive, isPodReady, lastingStatuses, podCondition } from '../../../api/core/pod/readiness.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { type Remedy, remedy, remedyTarget } from '../../../base/text/remedy.ts';
import type { Revision } from '../../../clients/kubectl/revisions.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import type { Cause } from '../cause.ts';
import { isCertain } from '../causes/confirmed-mistakes.ts';
import { isLooping } from '../facts/pods/pod-restarted.ts';
import { allPodsOf, formerPodsOf, restartsOf } from '../owned-pods.ts';
import type { Facts, Finding, FormerPod, WhySource } from '../question.ts';
import { rollingTarget } from '../remedies.ts';
import { fieldsText } from '../wording/update-held.ts';
import { isOfRevision, revisionHistory } from './pod-revision.ts';
import { differingKeys, fieldAtFault, specChanges, type SpecField, specFieldAt, touchesCause } from './spec-changes.ts';

/** Without a readiness probe, a pod is ready for the moment between its start and its crash. */
export const MIN_READY_MS = 10_000;

/** For a broken workload or one of its pods. */
export function rollbackRemedy(
  broken: KubeObject,
  finding: Finding,
  cause: Cause,
  source: WhySource,
): Remedy | undefined {
  const isLocated = fieldAtFault(finding) !== undefined || cause.origin === 'program' || cause.container !== undefined;
  const isElsewhere = finding.mistake !== undefined && specFieldAt(finding.mistake) === undefined;
  const isAlreadyEdited = finding.cause === 'pod-outdated' || finding.type === 'superseded';
  if (!isLocated || isElsewhere || isAlreadyEdited) return undefined;
  const workload = source.application().around.topOwner(broken);
  return rollback(
    workload,
    (goal, newest) => specChanges(goal, newest).some((change) => touchesCause(change, finding)),
    finding,
    source,
  );
}

/** Undoes an edit of a workload without quoting its old values. */
export function rollbackOfEdit(
  before: KubeObject,
  present: KubeObject,
  finding: Facts,
  source: WhySource,
): Remedy | undefined {
  return rollback(present, (goal) => specChanges(goal, workloadOf(before)?.spec).length === 0, finding, source);
}

function rollback(
  workload: KubeObject,
  isRepair: (goal?: PodSpec, newest?: PodSpec) => boolean,
  { subject }: Facts,
  source: WhySource,
): Remedy | undefined {
  const target = rollingTarget(workload);
  const [newest, ...earlier] = target === undefined ? [] : revisionHistory(workload, source);
  const goal = earlier.find((each) => hasWorked(each, workload, source));
  if (
    !target ||
    !newest ||
    !goal ||
    !isRepair(goal.template.spec, newest.template.spec) ||
    wouldFailNow(goal, workload, source)
  )
    return undefined;
  const undone = templateChanges(goal, newest);
  // Of several edits, the user probably wants to keep some.
  const isOnlyImage = undone.length === 1 && undone[0]?.field === 'image';
  const isOtherEdit = (between: Revision): boolean =>
    templateChanges(goal, between).length > 0 &&
    templateChanges(between, newest).some(({ field }) => field !== 'image' || !isOnlyImage);
  if (earlier.slice(0, earlier.indexOf(goal)).some(isOtherEdit)) return undefined;
  // A StatefulSet waits for its broken pod for ever, also after a rollback.
  const pods = workload.kind === 'StatefulSet' ? allPodsOf(source, workload) : [];
  const stuck = pods.filter((pod) => !isOfRevision(pod, goal) && (!isPodReady(pod) || pod === subject));
  const deletions = stuck.map(({ metadata }) => ({ do: 'delete', target: remedyTarget('pods', metadata) }) as const);
  return {
    ...remedy(`Roll back to revision ${goal.number}`, { do: 'roll-back', target, revision: goal.number }, ...deletions),
    ...(undone.length > 1 && { warning: `This undoes the changes to ${fieldsText(undone)}.` }),
  };
}

/** A rollback also restores the labels and annotations of the pods. A restart is not an edit. */
function templateChanges(before: Revision, after: Revision): readonly SpecField[] {
  const marksOf = ({ template: { metadata } }: Revision) => ({
    labels: { ...metadata?.labels },
    annotations: { ...metadata?.annotations, 'kubectl.kubernetes.io/restartedAt': '' },
  });
  const ofMetadata = differingKeys(marksOf(before), marksOf(after)).map((field) => ({ field }));
  return [...specChanges(before.template.spec, after.template.spec), ...ofMetadata];
}

/** Its present pods decide, or else the way in which its last ones ended. */
function hasWorked(revision: Revision, workload: KubeObject, source: WhySource): boolean {
  const owner = workload.kind === 'Deployment' ? revision.record : workload;
  const present = allPodsOf(source, owner).filter((pod) => isPodActive(pod) && isOfRevision(pod, revision));
  const well = new Set(present.filter((pod) => runsWell({ pod, dateMs: source.dateMs })));
  if (present.length > 0) return well.size > 0 && present.every((pod) => well.has(pod) || restartsOf(pod) === 0);
  const hasServed = ({ pod, dateMs }: FormerPod): boolean =>
    dateMs - parseDateMs(podCondition(pod, 'Ready')?.lastTransitionTime ?? '') >= MIN_READY_MS;
  const former = formerPodsOf(source, owner).filter(({ pod }) => isOfRevision(pod, revision));
  const last = former.findLast((each) => hasServed(each) || restartsOf(each.pod) > 0);
  return last !== undefined && runsWell(last);
}

function runsWell({ pod, dateMs }: FormerPod): boolean {
  return (
    isPodReady(pod) && !lastingStatuses(pod).some((status) => status.restartCount > 0 && isLooping(status, dateMs))
  );
}

const restoredWorkloads = new WeakMap<KubeObject, KubeObject>();

/** A ConfigMap or a claim that the revision needs may be gone. */
function wouldFailNow({ record, template }: Revision, workload: KubeObject, source: WhySource): boolean {
  // The model keeps its results by the identity of an object.
  const restored = restoredWorkloads.get(record) ?? { ...workload, spec: { ...(workload as Workload).spec, template } };
  restoredWorkloads.set(record, restored);
  return source.application().mistakesOf(restored).some(isCertain);
}
