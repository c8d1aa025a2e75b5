// What is compared between two runs, in the order of its weight, with the words for each difference.
import { counted } from '../../../base/text/phrases.ts';
import { amountText, periodText } from '../../../pictures/inside/amounts.ts';

export type MeasureId =
  | ('health' | 'failed' | 'memoryKills' | 'restarts' | 'kills' | 'downtime' | 'outdated' | 'jobs')
  | (
      | 'failedPods'
      | 'fewestReady'
      | 'duration'
      | 'start'
      | 'mostPods'
      | 'cpuUse'
      | 'stop'
      | 'reservedCpu'
      | 'reservedMemory'
    );

/** Times are in microseconds. A figure is undefined if the run has not tested it. */
export type Figures = Readonly<Partial<Record<MeasureId, number | undefined>>>;

export interface RunMeasure {
  readonly id: MeasureId;
  readonly name: string;
  /** It counts something that fails. The others are costs. */
  readonly isFailure?: true;
  readonly isMoreBetter?: true;
  /** Smaller differences do not count. Default: 1. */
  readonly least?: number;
  amount(value: number): string;
  /** The first half of the headline. Default: the name and the amount. */
  lead?(value: number): string;
  /** What holds in the changed run, as a clause. */
  clause(before: number, after: number): string;
}

const TIME = { amount: (us: number): string => (us === 0 ? '0 s' : periodText(us)), least: 1_000_000 };

/**
 * `kind` names what ends up healthy: a kind of workload, or `copy`. `work` is what takes the time: `rollout`, `Job` or
 * `wait for all pods`.
 */
export function measuresOf(kind: string, work: string): readonly RunMeasure[] {
  return [...failures(kind), ...costs(work)];
}

function failures(kind: string): readonly RunMeasure[] {
  const [works, fails] = kind === 'Job' ? ['completes', 'does not complete'] : ['ends up healthy', 'ends up unhealthy'];
  const all: readonly RunMeasure[] = [
    {
      id: 'health',
      name: 'At the end',
      amount: (value) => (kind === 'Job' ? ['complete', 'not complete'] : ['healthy', 'unhealthy'])[value] ?? '',
      clause: (_, after) => `the ${kind === 'Pod' ? 'pod' : kind} ${after === 0 ? works : fails}`,
    },
    {
      ...tally('request', 'fails', 'fail'),
      id: 'failed',
      name: 'Failed requests',
      lead: (count) => counted(count, 'failed request'),
    },
    {
      ...tally('out-of-memory kill', 'happens', 'happen'),
      id: 'memoryKills',
      name: 'Out-of-memory kills',
      lead: (count) => counted(count, 'kill'),
    },
    {
      ...tally('restart', 'happens', 'happen'),
      id: 'restarts',
      name: 'Restarts',
      lead: (count) => counted(count, 'restart'),
    },
    {
      ...tally('pod', 'gets SIGKILL', 'get SIGKILL'),
      id: 'kills',
      name: 'Killed pods',
      lead: (count) => counted(count, 'killed pod'),
    },
    {
      ...TIME,
      least: 300_000,
      id: 'downtime',
      name: 'Time without a ready pod',
      clause(before, after) {
        if (after === 0) return 'at least one pod is always ready';
        return `no pod is ready for ${periodText(after)}${before === 0 ? '' : ` instead of ${periodText(before)}`}`;
      },
    },
  ];
  return all.map((measure) => ({ ...measure, isFailure: true }));
}

function costs(work: string): readonly RunMeasure[] {
  return [
    { ...tally('pod', 'keeps the old template', 'keep the old template'), id: 'outdated', name: 'Pods not updated' },
    {
      ...tally('pod', 'fails', 'fail'),
      id: 'failedPods',
      name: 'Failed pods',
      lead: (count) => counted(count, 'failed pod'),
    },
    { ...tally('Job', 'starts', 'start'), id: 'jobs', name: 'Jobs started', isMoreBetter: true },
    { ...tally('pod', 'stays ready', 'stay ready'), id: 'fewestReady', name: 'Fewest ready pods', isMoreBetter: true },
    { ...TIME, id: 'duration', name: work, clause: (before, after) => `the ${work} takes ${longer(before, after)}` },
    {
      ...TIME,
      id: 'start',
      name: 'Time until ready',
      clause: (before, after) => `becoming ready takes ${longer(before, after)}`,
    },
    {
      id: 'mostPods',
      name: 'Most pods',
      amount: String,
      clause: (before, after) => `it peaks at ${counted(after, 'pod')} instead of ${before}`,
    },
    {
      id: 'cpuUse',
      name: 'CPU use at the end',
      least: 5,
      amount: (percent) => `${percent}%`,
      clause: (before, after) => `pods use ${after}% of their CPU request instead of ${before}%`,
    },
    {
      ...TIME,
      id: 'stop',
      name: 'Time to stop',
      clause: (before, after) => `stopping a pod takes ${longer(before, after)}`,
    },
    { ...reserved('cpu'), id: 'reservedCpu', name: 'Reserved CPU' },
    { ...reserved('memory'), id: 'reservedMemory', name: 'Reserved memory' },
  ];
}

function tally(noun: string, singular: string, plural: string): Pick<RunMeasure, 'amount' | 'clause'> {
  return {
    amount: String,
    clause(before, after) {
      if (after === 0) return `no ${noun} ${singular}`;
      return `${counted(after, noun)} ${after === 1 ? singular : plural}${before === 0 ? '' : ` instead of ${before}`}`;
    },
  };
}

function reserved(resource: 'cpu' | 'memory'): Pick<RunMeasure, 'amount' | 'clause'> {
  const amount = (value: number): string => (value === 0 ? 'nothing' : amountText(resource, value));
  return { amount, clause: (before, after) => `each pod reserves ${amount(after)} instead of ${amount(before)}` };
}

function longer(beforeUs: number, afterUs: number): string {
  return `${periodText(Math.abs(afterUs - beforeUs))} ${afterUs > beforeUs ? 'longer' : 'less'}`;
}
