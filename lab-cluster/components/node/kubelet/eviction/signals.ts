// Compares what a node has left of its memory, disk and process numbers with the thresholds of its kubelet. Pure
// functions.
// Models pkg/kubelet/eviction/helpers.go.
import { milliValue, spellMilli } from '../../../../api/shared/quantities/quantity.ts';
import { type Amounts, durationUs, type KubeletConfiguration, shareOf } from '../settings.ts';

/** What a pod uses that can be scarce, under the names that messages have. */
export type Scarce = 'memory' | 'ephemeral-storage' | 'pids';
export type Pressure = 'MemoryPressure' | 'DiskPressure' | 'PIDPressure';

export interface Observation {
  readonly capacity: number;
  readonly available: number;
}

export type Observations = Readonly<Record<Scarce, Observation>>;

export interface Threshold {
  readonly signal: string;
  readonly resource: Scarce;
  readonly value: string;
  /** How much more than the threshold must be free before the kubelet stops to evict. */
  readonly reclaim: string;
  /** How long a soft threshold must be crossed before the kubelet evicts. Undefined for a hard one. */
  readonly graceUs: number | undefined;
}

/** In the order in which the kubelet deals with them. Simplified: file systems never run out of inodes. */
const SIGNALS: readonly (readonly [signal: string, resource: Scarce])[] = [
  ['memory.available', 'memory'],
  ['imagefs.available', 'ephemeral-storage'],
  ['nodefs.available', 'ephemeral-storage'],
  ['pid.available', 'pids'],
];

export const pressureOf: Readonly<Record<Scarce, Pressure>> = {
  memory: 'MemoryPressure',
  'ephemeral-storage': 'DiskPressure',
  pids: 'PIDPressure',
};

/** For each signal, the hard threshold comes before the soft one. */
export function thresholdsOf(settings: KubeletConfiguration): readonly Threshold[] {
  return SIGNALS.flatMap(([signal, resource]) => {
    const reclaim = settings.evictionMinimumReclaim[signal] ?? '0';
    const from = ({ [signal]: value }: Amounts, graceUs?: number): readonly Threshold[] =>
      value === undefined ? [] : [{ signal, resource, value, reclaim, graceUs }];
    return [
      ...from(settings.evictionHard),
      ...from(settings.evictionSoft, durationUs(settings.evictionSoftGracePeriod[signal] ?? '0')),
    ];
  });
}

/** `10%` of the capacity, or an amount. */
function amountOf(value: string, { capacity }: Observation): number {
  return value.endsWith('%') ? shareOf(value, capacity) : milliValue(value) / 1000;
}

/** The thresholds that a node has crossed. With `isReclaiming`, it must have the minimum to reclaim, too. */
export function crossed(
  thresholds: readonly Threshold[],
  seen: Observations,
  isReclaiming: boolean,
): readonly Threshold[] {
  return thresholds.filter(({ resource, value, reclaim }) => {
    const more = isReclaiming ? amountOf(reclaim, seen[resource]) : 0;
    return seen[resource].available < amountOf(value, seen[resource]) + more;
  });
}

export function thresholdText({ resource, value }: Threshold, seen: Observations): string {
  const { available } = seen[resource];
  return `Threshold quantity: ${spell(amountOf(value, seen[resource]))}, available: ${spell(available)}. `;
}

export function spell(amount: number): string {
  return spellMilli('memory', Math.round(amount) * 1000);
}
