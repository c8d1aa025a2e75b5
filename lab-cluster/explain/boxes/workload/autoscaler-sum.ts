// Turns one pass of an autoscaler into its arithmetic, and into the sentence of the card.
import type {
  HorizontalPodAutoscaler,
  Metric,
  MetricSpec,
  MetricTarget,
} from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { ScaleLimit } from '../../../components/controllers/pod-autoscaler/autoscaler-decisions.ts';
import type { AutoscalerRecord } from '../../../components/controllers/pod-autoscaler/autoscaler-records.ts';
import { amountText, periodText } from '../../../pictures/inside/amounts.ts';
import type { Words } from '../../../pictures/inside/lane-types.ts';
import type { Term } from '../../../pictures/inside/workload/workload-types.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import type { Message } from './situation.ts';

/** The metric that asks for the most pods. Its numbers are percentages of the request, or else thousandths. */
export interface Gauge {
  readonly name: string;
  readonly isShare: boolean;
  readonly target: number;
  readonly used: number | undefined;
  text(value: number): string;
  amount(milli: number): string;
}

export function gaugeOf({ spec }: HorizontalPodAutoscaler, record: AutoscalerRecord | undefined): Gauge {
  const reading = record?.finding.type === 'measured' ? record.finding.reading : undefined;
  const metric: MetricSpec = reading?.spec ?? spec.metrics?.[0] ?? { type: '' };
  const resource = (metric.resource ?? metric.containerResource)?.name;
  const target = sourceOf(metric)?.target ?? {};
  const isShare = target.averageUtilization !== undefined && target.averageValue === undefined;
  const numberOf = (values: MetricTarget): number =>
    isShare ? (values.averageUtilization ?? 0) : milliValue(values.averageValue ?? values.value);
  const amount = (milli: number): string =>
    resource === 'cpu'
      ? amountText(resource, milli)
      : resource === 'memory'
        ? amountText(resource, milli / 1000)
        : String(milli / 1000);
  const current = reading && sourceOf(reading.status)?.current;
  return {
    name:
      resource === 'cpu'
        ? 'CPU'
        : (resource ?? (metric.pods ?? metric.object ?? metric.external)?.metric.name ?? 'metric'),
    ...{ isShare, amount, target: numberOf(target) || 1, used: current && numberOf(current) },
    text: (value) => (isShare ? `${value}%` : amount(value)),
  };
}

function sourceOf<Word extends string>(metric: Metric<Word>): Readonly<Record<Word, MetricTarget>> | undefined {
  return metric.resource ?? metric.containerResource ?? metric.pods ?? metric.object ?? metric.external;
}

export function termsOf(gauge: Gauge, record: AutoscalerRecord | undefined, replicas: number): readonly Term[] {
  const { used, target, name } = gauge;
  const { finding, current = replicas, usage, scaled } = record ?? {};
  const pods = usage?.count ?? current;
  const noun = pods === 1 ? 'pod' : 'pods';
  const limit = finding && 'limit' in finding ? finding.limit : undefined;
  const isMeasured = finding?.type === 'measured' && used !== undefined;
  const result = isMeasured
    ? {
        value: String(finding.desired),
        caption: resultWords((used / target) * pods, finding.desired, pods === current ? 'all' : 'some'),
      }
    : { value: '?', caption: 'no result' };
  const use: Omit<Term, 'sign'> = isMeasured
    ? { value: gauge.text(used), caption: [`${name} used`, name], tone: used > target ? 'warn' : undefined }
    : { value: '?', caption: [`${name} unknown`, 'unknown'], tone: 'warn' };
  return [
    { sign: '', value: String(pods), caption: pods === current ? noun : [`${noun} measured`, 'measured'] },
    { sign: '×', ...use },
    { sign: '÷', value: gauge.text(target), caption: 'target' },
    { sign: '→', ...result },
    ...(limit
      ? [{ sign: '→', value: String(scaled?.to ?? current), caption: limitWords(limit), tone: 'warn' } as const]
      : []),
  ];
}

function resultWords(exact: number, desired: number, measured: 'all' | 'some'): Words {
  const shown = Math.ceil(exact * 100 - 1e-6) / 100;
  if (Math.ceil(exact) === desired) return shown === desired ? 'needed' : [`${shown}, rounded up`, 'rounded up'];
  return measured === 'all'
    ? [`${shown}, within tolerance`, 'within tolerance', 'tolerated']
    : [`${shown}, but some pods lack data`, 'some lack data'];
}

function limitWords({ rule, value }: ScaleLimit): Words {
  if (rule === 'stabilizationWindowSeconds')
    return [`stabilization: ${periodText(value * SECOND_US)}`, `waits ${periodText(value * SECOND_US)}`];
  return rule === 'rate' ? ['limit for one step', 'step limit'] : rule;
}

export function sumSentence(gauge: Gauge, record: AutoscalerRecord | undefined): Message['sentence'] {
  if (record === undefined) return ['There is ', { strong: 'no reading' }, ' of the autoscaler for this moment.'];
  const { finding, current, usage } = record;
  if (finding.type === 'out-of-bounds')
    return ['The autoscaler first applies ', { strong: `${finding.limit.rule} ${finding.limit.value}` }, '.'];
  if (finding.type !== 'measured') return ['Without a reading, the autoscaler ', { strong: 'changes nothing' }, '.'];
  const { desired, limit } = finding;
  if (limit !== undefined) {
    const reasons = {
      minReplicas: `minReplicas is ${limit.value}`,
      maxReplicas: `maxReplicas is ${limit.value}`,
      rate: `this step may only go to ${limit.value}`,
      stabilizationWindowSeconds: `the ${desired < current ? 'highest' : 'lowest'} result of the last ${periodText(limit.value * SECOND_US)} counts`,
    };
    return [`The formula gives ${counted(desired, 'pod')}, but `, { strong: reasons[limit.rule] }, '.'];
  }
  if (desired !== current)
    return [
      `The load of ${counted(usage?.count ?? current, 'pod')} `,
      { strong: `needs ${desired} to meet the target` },
      '.',
    ];
  if (usage !== undefined && usage.count < current)
    return ['Not all pods are measured yet, and it ', { strong: `stays at ${current}` }, '.'];
  return [
    `With ${gauge.name} at ${gauge.text(gauge.used ?? 0)}, it `,
    { strong: `stays at ${counted(current, 'pod')}` },
    '.',
  ];
}
