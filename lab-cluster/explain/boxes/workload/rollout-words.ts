// What a Deployment, a StatefulSet and a DaemonSet say alike: their counts, their update, and their requests.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Said } from '../../../pictures/inside/lane-types.ts';
import type { FieldChange } from '../../../pictures/inside/workload/workload-types.ts';
import { totalOf } from '../../../pictures/layout/lists.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import { type LiveState, STATES } from '../../../pictures/legend/states.ts';
import { isOfRevision, strategyHold } from '../../judge/revisions/pod-revision.ts';
import { conditionOf, type Workload } from '../../view-model/loop-row.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { minReadySecondsOf, phaseAt, restartsIn } from './pod-lives.ts';
import { isCounted, type Situation } from './situation.ts';
import { changedFields } from './template-fields.ts';
import type { WorkloadRequest } from './workload-requests.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { type TimeWindow, versionAt } from './workload-source.ts';

/** A controller creates the next pod within this time. */
const REPLACEMENT_US = 2_000_000;

export function isRolling({ pods }: Situation): boolean {
  return pods.some((each) => each.member.isOld && isCounted(each));
}

/** Also after the last old pod has begun to stop, until the pods that replace it have been ready. */
export function isUpdating({ pods, lives, revisions: [newest], source }: Situation): boolean {
  if (pods.some((each) => each.member.isOld && (isCounted(each) || each.phase === 'stopping'))) return true;
  const old = lives.filter(
    ({ last, goneUs }) => goneUs <= source.atUs && newest !== undefined && !isOfRevision(last, newest),
  );
  const replacedUs = old.reduce((latest, { goneUs }) => Math.max(latest, goneUs), -Infinity) + REPLACEMENT_US;
  const unproven = pods
    .filter(isCounted)
    .filter(({ life }) => !life.phases.some(({ phase, atUs }) => phase === 'ready' && atUs <= source.atUs));
  return unproven.some(({ life }) => life.createdUs <= replacedUs);
}

export function countsStatus(situation: Situation): Said {
  const { workload, why, isAssumed } = situation;
  const { wanted, ready, updated } = workloadCounts(workload);
  const hold = strategyHold(workload);
  const isComplete = ready === wanted && !isRolling(situation);
  const available = Number(
    valueAt(workload, ['status', workload.kind === 'DaemonSet' ? 'numberAvailable' : 'availableReplicas']) ?? 0,
  );
  const counts = isComplete ? `${ready} of ${wanted} ready` : `${wanted} wanted · ${ready} ready`;
  const hasTimedOut =
    conditionOf((workload as Workload).status.conditions, 'Progressing')?.reason === 'ProgressDeadlineExceeded';
  const restarts = totalOf(situation.pods, ({ pod }) => restartsIn(pod));
  const state = [
    valueAt(workload, ['spec', 'strategy', 'type']) === 'Recreate' && 'Recreate',
    hold === 'on-delete' && 'OnDelete',
    hold === 'paused' ? 'paused' : hasTimedOut ? 'timed out' : why?.outcome !== undefined && 'stuck',
  ];
  // For a moment after a change, the status still counts the earlier template as new.
  const isUpdatedCurrent = updated <= situation.pods.filter(({ member }) => !member.isOld).length;
  const further = [
    minReadySecondsOf(workload) > 0 && `${available} available`,
    isRolling(situation) && isUpdatedCurrent && `${updated} new`,
    restarts > 0 && counted(restarts, 'restart'),
  ];
  const wordings = [
    [counts, ...further, ...state],
    [counts, ...state],
    [`${ready}/${wanted} ready`, ...state],
  ];
  const fine = wanted === 0 ? 'idle' : isAssumed ? 'assumed' : 'good';
  const isFine = isComplete && hold !== 'paused' && why?.verdict !== 'waiting';
  return {
    words: wordings.map((parts) => parts.filter(Boolean).join(' · ')),
    tone: isFine && why?.verdict !== 'broken' ? fine : STATES[unfinishedState(situation)].tone,
  };
}

/** The worst state of its pods. Without one in trouble or on its way, the judge decides. */
export function unfinishedState({ pods, why }: Situation): LiveState {
  const has = (state: LiveState): boolean => pods.some(({ member }) => member.state === state);
  if (has('failing')) return 'failing';
  if (has('waiting')) return 'waiting';
  if (why?.verdict === 'broken') return 'failing';
  return has('starting') || pods.some(({ phase }) => phase === 'warming') ? 'starting' : 'waiting';
}

/** From the template of an old pod to the newest one. Empty without an update. */
export function updateFields(situation: Situation): readonly FieldChange[] {
  const { pods, revisions } = situation;
  const [newest, ...earlier] = revisions;
  const old =
    earlier.find((revision) => pods.some(({ pod }) => isOfRevision(pod, revision))) ??
    (isUpdating(situation) ? earlier[0] : undefined);
  return newest && old ? changedFields(situation, newest.template, old.template) : [];
}

/** Undefined unless requests have failed in the window up to the moment, or an outage has ended there. */
export function lossNote(situation: Situation, { fromUs }: TimeWindow): string | undefined {
  const failed = situation.requests.filter(
    ({ hasFailed, atUs }) => hasFailed && atUs >= fromUs && atUs <= situation.source.atUs,
  );
  if (failed.length > 0) return `${counted(failed.length, 'request')} failed${whereFailed(situation, failed)}.`;
  const outageUs = outageLength(situation, fromUs);
  return outageUs < SECOND_US ? undefined : `No pod was ready for ${periodText(outageUs)}.`;
}

/**
 * The total of the gaps between ready pods that have ended in the window. The first start and a scale to 0 are no
 * outage.
 */
function outageLength({ lives, source }: Situation, fromUs: number): number {
  const periods = lives
    .flatMap(({ phases }) =>
      phases.flatMap(({ atUs, phase }, index) =>
        phase === 'ready' || phase === 'warming' ? { startUs: atUs, endUs: phases[index + 1]?.atUs ?? Infinity } : [],
      ),
    )
    .sort((a, b) => a.startUs - b.startUs);
  const idleTimes = source.life.versions
    .filter(({ value }) => valueAt(value, ['spec', 'replicas']) === 0)
    .map(({ timeUs }) => timeUs);
  const wasScaledToZero = (gapUs: number, endUs: number): boolean =>
    valueAt(versionAt(source.life, gapUs), ['spec', 'replicas']) === 0 ||
    idleTimes.some((timeUs) => timeUs > gapUs && timeUs < endUs);
  let [totalUs, servedUntilUs] = [0, periods[0]?.endUs ?? 0];
  for (const { startUs, endUs } of periods) {
    const isInWindow = startUs >= fromUs && startUs <= source.atUs;
    if (startUs > servedUntilUs && isInWindow && !wasScaledToZero(servedUntilUs, startUs))
      totalUs += startUs - servedUntilUs;
    servedUntilUs = Math.max(servedUntilUs, endUs);
  }
  return totalUs;
}

/** The words that follow "failed", or none if the requests have nothing in common. */
export function whereFailed({ workload, lives }: Situation, failed: readonly WorkloadRequest[]): string {
  const isServing = (atUs: number): boolean => lives.some((life) => ['ready', 'warming'].includes(phaseAt(life, atUs)));
  const share = (count: number): string => (count < failed.length ? `, ${count} of them` : '');
  const phases = failed.map(({ pod, atUs }) => pod && phaseAt(pod, atUs));
  if (phases.every((phase) => phase === 'stopping' || phase === 'gone')) {
    const hasHook = failed.some(({ pod }) => pod?.last.spec.containers.some(({ lifecycle }) => lifecycle?.preStop));
    // No hook closes the gap that Recreate leaves.
    const isRecreate = valueAt(workload, ['spec', 'strategy', 'type']) === 'Recreate';
    return ` while pods stopped${hasHook || isRecreate ? '' : ' without a preStop hook'}`;
  }
  const refused = failed.filter(({ isRefused }, index) => isRefused && phases[index] === 'ready').length;
  const unserved = failed.filter(({ atUs }) => !isServing(atUs)).length;
  if (unserved > refused) return `${share(unserved)} while no pod was ready`;
  return refused === 0 ? '' : `${share(refused)} at a closed port of a ready pod`;
}
