// Names what was done to a workload, and fits the scale of its lanes to the incident that includes the moment.
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { LaneMoment, Words } from '../../../pictures/inside/lane-types.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { phaseAt, type PodPhase, restartTimes } from './pod-lives.ts';
import type { Situation } from './situation.ts';
import { templateDifferences } from './template-fields.ts';
import { specVersions, type TimeWindow, type WorkloadSource } from './workload-source.ts';

export interface Incident extends TimeWindow {
  readonly moments: readonly LaneMoment[];
}

/** A change after this long without one begins a new incident. */
const QUIET_US = 120 * SECOND_US;
const TRAFFIC_GAP_US = 30 * SECOND_US;
/** More marks would cover the chart. The status line counts all restarts. */
const MAX_RESTARTS = 8;
const UNSETTLED: ReadonlySet<PodPhase> = new Set(['starting', 'waiting', 'warming', 'failing'] as const);

/** An action joins the incident before it while a pod is still unsettled, or within `joinUs` of its last change. */
export function incidentOf(situation: Situation, joinUs: number, due?: LaneMoment): Incident {
  const { source, lives, requests, why } = situation;
  const { atUs, nowUs } = source;
  const trafficUs = requests.findLast(
    (each, index) => each.atUs - (requests[index - 1]?.atUs ?? -Infinity) > TRAFFIC_GAP_US,
  )?.atUs;
  const actions = [
    ...actionMoments(situation),
    ...(trafficUs === undefined ? [] : [{ atUs: trafficUs, words: 'traffic', tone: 'traffic' } as const]),
  ];
  const restarts = lives.flatMap(restartTimes).sort((a, b) => a - b);
  const changes = [
    ...restarts.map((timeUs) => ({ atUs: timeUs })),
    ...lives.flatMap(({ phases }) =>
      phases.filter(({ phase }, index) => phase !== 'gone' || phases[index - 1]?.phase !== 'stopping'),
    ),
    ...requests.filter(({ hasFailed }) => hasFailed),
  ];
  const isUnsettled = (timeUs: number): boolean => lives.some((life) => UNSETTLED.has(phaseAt(life, timeUs)));
  const periods: { startUs: number; endUs: number }[] = [];
  for (const event of [...actions, ...changes].sort((a, b) => a.atUs - b.atUs)) {
    const last = periods.at(-1);
    const gapUs = event.atUs - (last?.endUs ?? -Infinity);
    const isAction = 'words' in event;
    const joins = isAction
      ? gapUs < joinUs || (gapUs < QUIET_US && isUnsettled(event.atUs - 1))
      : gapUs < QUIET_US || isUnsettled(event.atUs - 1);
    if (last !== undefined && joins) last.endUs = event.atUs;
    else periods.push({ startUs: event.atUs, endUs: event.atUs });
  }
  const windows = periods.map(({ startUs, endUs }, index): TimeWindow => {
    const nextUs = periods[index + 1]?.startUs ?? Infinity;
    const isStuckHere = why?.isProblem === true && atUs >= startUs && atUs < nextUs;
    const tailUs = endUs === trafficUs ? TRAFFIC_GAP_US : Math.max(2 * SECOND_US, (endUs - startUs) / 4);
    const lastUs = Math.min(nowUs, isStuckHere || isUnsettled(endUs) ? Infinity : endUs + tailUs, nextUs);
    const lengthUs = Math.max(4 * SECOND_US, lastUs - startUs);
    const fromUs = Math.max(
      startUs - lengthUs / 5,
      index === 0 ? startUs : (startUs + (periods[index - 1]?.endUs ?? 0)) / 2,
    );
    return { fromUs: Math.floor(fromUs), toUs: Math.ceil(Math.min(nextUs - 1, startUs + lengthUs * 1.06)) };
  });
  const window = windows.findLast(({ fromUs }) => fromUs <= atUs) ?? { fromUs: atUs, toUs: atUs + SECOND_US };
  const shown = restarts.filter((timeUs) => timeUs >= window.fromUs && timeUs <= window.toUs).slice(-MAX_RESTARTS);
  const marks = shown.map((timeUs): LaneMoment => ({ atUs: timeUs, words: 'restarted', tone: 'bad' }));
  return withMoments(source, window, [...actions, ...marks], window === windows.at(-1) ? due : undefined);
}

/** The scale reaches what is due, unless that would squeeze the past into a corner. */
export function withMoments(
  { window }: WorkloadSource,
  fitted: TimeWindow,
  moments: readonly LaneMoment[],
  due?: LaneMoment,
): Incident {
  const { fromUs, toUs } = window ?? fitted;
  const isNear =
    window === undefined && due !== undefined && due.atUs - toUs < Math.max(60 * SECOND_US, 3 * (toUs - fromUs));
  const endUs = isNear ? Math.max(toUs, Math.ceil(due.atUs + (due.atUs - fromUs) * 0.02)) : toUs;
  const all = [...moments, ...(isNear ? [due] : [])].filter(({ atUs }) => atUs >= fromUs && atUs <= endUs);
  return { fromUs, toUs: endUs, moments: all.sort((a, b) => a.atUs - b.atUs) };
}

/** Each change of the spec, and each pod that a user has deleted. */
export function actionMoments({ source, lives }: Situation): readonly LaneMoment[] {
  const specs = specVersions(source.life);
  const values = specs.map(({ value }) => value);
  const edits = specs.map(({ timeUs, value }, index) => ({
    atUs: timeUs,
    words: editWords(value, values.slice(0, index)),
  }));
  const deletions = lives.flatMap(({ versions, last }) => {
    const deleted = versions.find(({ value }) => value.metadata.deletionTimestamp !== undefined);
    return deleted && source.isUsersWrite(deleted.span)
      ? [{ atUs: deleted.timeUs, words: [`delete ${last.metadata.name}`, 'delete pod'] }]
      : [];
  });
  return [...edits, ...deletions].map((each) => ({ ...each, tone: 'store' }));
}

function editWords(after: KubeObject, earlier: readonly KubeObject[]): Words {
  const before = earlier.at(-1);
  if (before === undefined)
    return valueAt(after, ['status', 'observedGeneration']) === undefined ? 'create' : 'first record';
  const field = (object: KubeObject, name: string): unknown => valueAt(object, ['spec', name]);
  const differs = (name: string): boolean => !deepEqual(field(before, name), field(after, name));
  if (differs('template')) {
    if (earlier.some((each) => deepEqual(field(each, 'template'), field(after, 'template')))) return 'roll back';
    const names = templateDifferences(
      field(after, 'template') as PodTemplateSpec,
      field(before, 'template') as PodTemplateSpec,
    ).map(({ path }) => path.at(-1));
    if (names.every((name) => name === 'image')) return 'set image';
    return names.every((name) => name === 'kubectl.kubernetes.io/restartedAt') ? 'restart' : 'new template';
  }
  if (differs('replicas')) return `scale to ${Number(field(after, 'replicas'))}`;
  if (differs('paused')) return field(after, 'paused') === true ? 'pause' : 'resume';
  if (differs('suspend')) return field(after, 'suspend') === true ? 'suspend' : 'resume';
  return differs('strategy') || differs('updateStrategy') ? 'new strategy' : 'edit';
}
