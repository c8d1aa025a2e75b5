// Reads an autoscaler with its workload: the last pass, what each pod used, and the readings over time.
import { ACTION_NAMES } from '../../../base/text/object-actions.ts';
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { AutoscalerRecord } from '../../../components/controllers/pod-autoscaler/autoscaler-records.ts';
import { periodText } from '../../../pictures/inside/amounts.ts';
import type { TrafficWish } from '../../../pictures/inside/box-types.ts';
import type { Lane, LaneBar, LaneMoment } from '../../../pictures/inside/lane-types.ts';
import type { AutoscalerBody } from '../../../pictures/inside/workload/workload-types.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { skipAction } from '../pod/point/situation.ts';
import { type Gauge, gaugeOf, sumSentence, termsOf } from './autoscaler-sum.ts';
import { withMoments } from './incident.ts';
import { podChart } from './pod-chart.ts';
import { countsStatus } from './rollout-words.ts';
import { isCounted, type Reading, type Situation } from './situation.ts';
import { inWindow, specVersions } from './workload-source.ts';

export interface Scaling {
  /** `plural/namespace/name`. */
  readonly object: string;
  readonly autoscaler: HorizontalPodAutoscaler;
  /** Oldest first, up to the present. */
  readonly records: readonly AutoscalerRecord[];
  readonly loads: readonly {
    readonly fromUs: number;
    readonly untilUs?: number;
    readonly perSecond: number;
    readonly cpuMs: number;
  }[];
  /** Undefined without a workload that can take a load. */
  readonly moreLoad: Required<TrafficWish> | undefined;
}

const SHOWN_US = 900 * SECOND_US;
const PASS_US = 15 * SECOND_US;

export function readAutoscaler(situation: Situation, scaling: Scaling): Reading {
  const { source, workload } = situation;
  const { autoscaler, records, loads, moreLoad } = scaling;
  const { metrics = [], behavior } = autoscaler.spec;
  const record = records.findLast(({ atUs }) => atUs <= source.atUs);
  const gauge = gaugeOf(autoscaler, record);
  const load = loads.find(({ fromUs, untilUs = Infinity }) => fromUs <= source.atUs && source.atUs < untilUs);
  const waitUs = (behavior?.scaleDown?.stabilizationWindowSeconds ?? 300) * SECOND_US;
  const waits = waitsOf(records);
  const open = waits.find(({ toUs }) => toUs === undefined);
  const measuresCpu = metrics.some(
    ({ resource, containerResource }) => (resource ?? containerResource)?.name === 'cpu',
  );
  const more = measuresCpu &&
    moreLoad !== undefined && {
      label: load ? 'Double the load' : ACTION_NAMES.addLoad,
      effect: `The ready pods share ${moreLoad.perSecond} requests a second. Each is assumed to cost ${moreLoad.cpuMs} ms of CPU time.`,
      traffic: moreLoad,
    };
  const stop = load && ({ label: 'Stop the load', traffic: { action: 'stop', target: source.object } } as const);
  const isAtMaximum = record?.current === autoscaler.spec.maxReplicas;
  return {
    status:
      workload.kind === autoscaler.kind
        ? { words: record?.finding.type === 'no-target' ? 'not found' : counted(record?.current ?? 0, 'replica') }
        : countsStatus(situation),
    body: bodyOf(situation, scaling, gauge, record),
    lanes: lanesOf(situation, scaling, gauge, waits),
    message: {
      sentence: sumSentence(gauge, record),
      note: load
        ? `Assumed: each of ${load.perSecond} requests a second costs ${load.cpuMs} ms of CPU.`
        : ruleOf(autoscaler, record),
      explainsFinding: record?.finding.type === 'measured',
    },
    cardActions: [
      ...(isAtMaximum ? [stop, more] : [more, stop]),
      skipAction(Math.max(source.nowUs + PASS_US, open && !load ? open.fromUs + waitUs : 0)),
    ],
  };
}

function ruleOf({ spec: { metrics = [] } }: HorizontalPodAutoscaler, record: AutoscalerRecord | undefined): string {
  if (record?.finding.type === 'measured' && record.finding.limit?.rule === 'stabilizationWindowSeconds')
    return 'This stabilization window evens out short changes of the load.';
  return metrics.length > 1
    ? `Of its ${metrics.length} metrics, the highest result counts.`
    : 'The autoscaler only sets replicas.';
}

function bodyOf(
  { pods, workload }: Situation,
  { autoscaler, object }: Scaling,
  gauge: Gauge,
  record: AutoscalerRecord | undefined,
): AutoscalerBody {
  const { minReplicas = 1, maxReplicas, scaleTargetRef } = autoscaler.spec;
  const samples = record?.usage?.pods ?? [];
  const requested = samples[0]?.requestMilli;
  const measured = pods.filter(isCounted).map(({ member }) => {
    const sample = samples.find(({ name }) => name === member.name);
    if (sample === undefined) return member;
    const value = gauge.isShare ? Math.trunc((100 * sample.milli) / (sample.requestMilli || 1)) : sample.milli;
    return {
      ...member,
      use: {
        level: value / gauge.target,
        share: gauge.isShare ? gauge.text(value) : '',
        amount: gauge.amount(sample.milli),
      },
    };
  });
  return {
    form: 'autoscaler',
    name: autoscaler.metadata.name,
    range: `${minReplicas} to ${counted(maxReplicas, 'pod')}`,
    place: { object, path: ['spec', 'metrics'] },
    terms: termsOf(gauge, record, workloadCounts(workload).wanted),
    order: record?.scaled ? `replicas ${record.current} → ${record.scaled.to}` : 'no change',
    target: `${scaleTargetRef.kind} ${scaleTargetRef.name}`,
    targetWords: [`target ${gauge.text(gauge.target)}`, 'target'],
    request:
      requested && gauge.isShare
        ? { level: 100 / gauge.target, words: [`request ${gauge.amount(requested)}`, 'request'] }
        : undefined,
    pods: measured.sort((a, b) => Number('use' in b) - Number('use' in a)),
  };
}

/** The periods in which the stabilization window kept pods that the load did not need. */
function waitsOf(records: readonly AutoscalerRecord[]): readonly LaneBar[] {
  const bars: LaneBar[] = [];
  for (const [index, { atUs, finding, current }] of records.entries()) {
    if (
      finding.type !== 'measured' ||
      finding.limit?.rule !== 'stabilizationWindowSeconds' ||
      finding.desired >= current
    )
      continue;
    const before = bars.at(-1)?.toUs === atUs ? bars.pop() : undefined;
    const words = [`waits up to ${periodText(finding.limit.value * SECOND_US)}`, 'waits'];
    bars.push({ fromUs: before?.fromUs ?? atUs, toUs: records[index + 1]?.atUs, tone: 'warn', words });
  }
  return bars;
}

function lanesOf(
  { source, lives }: Situation,
  { autoscaler, records, loads }: Scaling,
  gauge: Gauge,
  waits: readonly LaneBar[],
): Reading['lanes'] {
  const { atUs, nowUs, life } = source;
  const endUs = nowUs - Math.floor((nowUs - atUs) / SHOWN_US) * SHOWN_US;
  const fromUs = Math.min(atUs, Math.max(life.createdUs, (records[0]?.atUs ?? 0) - PASS_US, endUs - SHOWN_US));
  const moments = [
    ...loads.map((load): LaneMoment => ({ atUs: load.fromUs, words: 'more load', tone: 'store' })),
    ...loads.flatMap(({ untilUs }, index): readonly LaneMoment[] =>
      untilUs === undefined || untilUs === loads[index + 1]?.fromUs
        ? []
        : [{ atUs: untilUs, words: 'load ends', tone: 'store' }],
    ),
    ...records.flatMap((record): readonly LaneMoment[] =>
      record.scaled ? [{ atUs: record.atUs, words: `scale to ${record.scaled.to}`, tone: 'decide' }] : [],
    ),
  ];
  const window = withMoments(
    source,
    { fromUs, toUs: Math.ceil(fromUs + Math.max(PASS_US, endUs - fromUs) * 1.04) },
    moments,
  );
  const readings = inWindow(records, window).map((record) => {
    const { used, target, text, name } = gaugeOf(autoscaler, record);
    if (used === undefined) return { atUs: record.atUs, share: undefined, text: 'unknown' };
    return {
      atUs: record.atUs,
      share: used / target,
      text: name === gauge.name ? text(used) : `${name} ${text(used)}`,
    };
  });
  const sizes = inWindow(
    specVersions(life).map(({ timeUs, value }) => ({ atUs: timeUs, size: workloadCounts(value).wanted })),
    window,
  )
    .map(({ size }) => size)
    .filter((size, index, all) => size !== all[index - 1]);
  const target = gauge.text(gauge.target);
  const shownWaits = waits.filter(({ toUs = Infinity }) => toUs > fromUs);
  const lanes: readonly Lane[] = [
    {
      id: 'metric',
      name: upperFirst(gauge.name),
      gauge: { readings: readings.filter(({ share }, index) => index === 0 || share !== readings[index - 1]?.share) },
      notes: readings.some(({ share }) => share !== undefined) ? [] : [{ fromUs, words: 'no readings' }],
      summary: { words: [`target ${target}`, target] },
    },
    {
      id: 'pods',
      name: 'Pods',
      chart: { ...podChart(source, lives, [], window), limits: [] },
      summary: { words: lives.length === 0 ? [] : [5, 3, 2, 1].map((most) => sizes.slice(-most).join(' → ')) },
    },
    ...(shownWaits.length > 0 ? [{ id: 'wait', name: 'Scale-down', bars: shownWaits }] : []),
  ];
  return { ...window, lanes };
}
