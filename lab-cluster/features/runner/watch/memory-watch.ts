// Follows the memory of containers through a whole run. The records of a pod keep only the newest samples, and miss a
// slow leak.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { containerTable } from '../../../components/node/runtime/container-table.ts';
import { memoryRoom } from '../../../components/node/runtime/program-faults.ts';
import { isMemoryGuessed } from '../../../components/node/runtime/server-memory.ts';
import type { Sample } from '../../../components/node/samples.ts';
import { amountText } from '../../../pictures/inside/amounts.ts';

/** The memory of one run of a container. */
export interface MemoryCurve {
  readonly podUid: string;
  readonly container: string;
  /** The corners of the curve, in bytes. */
  readonly samples: Sample<number>[];
  limitBytes: number | undefined;
  state: 'running' | 'ended' | 'killed';
}

export interface Growth {
  readonly bytesPerSecond: number;
  readonly limitBytes: number | undefined;
}

const LOOK_US = 2_000_000;
/** A program needs this long to show more than its start. */
const MIN_SPAN_US = 20_000_000;
const MIN_GROWTH_BYTES = 16 * 1024;

export class MemoryWatch {
  readonly #cluster: Cluster;
  /** By the id of the container. */
  readonly #curves = new Map<string, MemoryCurve>();
  #nextUs = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Oldest first. */
  curvesOf(podUid: string): readonly MemoryCurve[] {
    return [...this.#curves.values()].filter((curve) => curve.podUid === podUid);
  }

  /**
   * Undefined unless the container's memory keeps growing. After a kill, the run that was killed says more than the
   * young one.
   */
  growthOf(podUid: string, container: string): Growth | undefined {
    const curves = this.curvesOf(podUid).filter((curve) => curve.container === container);
    const isStillKilled = curves.slice(-2).some(({ state }) => state === 'killed');
    const isTelling = ({ state }: MemoryCurve): boolean => state === 'running' || (state === 'killed' && isStillKilled);
    for (const curve of curves.filter(isTelling)) {
      const bytesPerSecond = slopeOf(curve);
      if (bytesPerSecond !== undefined) return { bytesPerSecond, limitBytes: curve.limitBytes };
    }
    return undefined;
  }

  /** Call it while the cluster runs, as often as you like. */
  look(): void {
    const { nowUs, parts } = this.#cluster;
    if (nowUs < this.#nextUs) return;
    this.#nextUs = nowUs + LOOK_US;
    for (const machine of parts.machines.nodes)
      for (const record of containerTable(machine).containers.values()) {
        const { id, podUid, name, state, reason, config } = record;
        const isKnown =
          record.definition.component === undefined && (record.leakedBytes !== undefined || !isMemoryGuessed(record));
        const curve: MemoryCurve = this.#curves.get(id) ?? {
          podUid,
          container: name,
          samples: [],
          limitBytes: undefined,
          state: 'running',
        };
        if (!isKnown || state === 'created' || curve.state !== 'running') continue;
        this.#curves.set(id, curve);
        curve.limitBytes = config.memoryLimitBytes;
        if (state === 'running') {
          addCorner(curve.samples, { atUs: nowUs, value: memoryRoom(machine, record).usedBytes });
          continue;
        }
        curve.state = reason === 'OOMKilled' ? 'killed' : 'ended';
        if (curve.state !== 'killed' || curve.limitBytes === undefined) continue;
        if (curve.samples.length === 0) curve.samples.push({ atUs: record.startedAtUs, value: 0 });
        curve.samples.push({ atUs: record.finishedAtUs, value: curve.limitBytes });
      }
  }
}

/** `1Mi a second`, or `300Ki a minute`. */
export function growthText({ bytesPerSecond }: Pick<Growth, 'bytesPerSecond'>): string {
  const isSlow = bytesPerSecond < 100 * 1024;
  const bytes = isSlow ? bytesPerSecond * 60 : bytesPerSecond;
  const mebibytes = bytes / 2 ** 20;
  const amount = mebibytes < 0.1 ? amountText('memory', Math.round(bytes)) : `${Number(mebibytes.toPrecision(2))}Mi`;
  return `${amount} a ${isSlow ? 'minute' : 'second'}`;
}

/** Follows the name of a container. */
export function leakText(growth: Growth): string {
  const { limitBytes } = growth;
  const end =
    limitBytes === undefined ? 'fill its node' : `be killed at its limit of ${amountText('memory', limitBytes)}`;
  return `grows by ${growthText(growth)}, so it will ${end}`;
}

/** A flat stretch keeps only its two ends. */
function addCorner(samples: Sample<number>[], sample: Sample<number>): void {
  if (samples.at(-1)?.value === sample.value && samples.at(-2)?.value === sample.value) samples.pop();
  samples.push(sample);
}

/**
 * In bytes a second, or undefined if the memory does not keep growing. It compares the lowest use in each of the last
 * three quarters of the run, so neither the program's start nor a peak that it frees again counts.
 */
function slopeOf({ samples }: MemoryCurve): number | undefined {
  const fromUs = samples[0]?.atUs ?? 0;
  const spanUs = (samples.at(-1)?.atUs ?? 0) - fromUs;
  if (spanUs < MIN_SPAN_US) return undefined;
  const [second = 0, third = 0, fourth = 0] = [1, 2, 3].map((quarter) =>
    lowestIn(samples, fromUs + (spanUs * quarter) / 4, spanUs / 4),
  );
  const keepsGrowing = second < third && third < fourth && fourth - second >= MIN_GROWTH_BYTES;
  return keepsGrowing ? (fourth - second) / (spanUs / 2 / 1e6) : undefined;
}

function lowestIn(samples: readonly Sample<number>[], fromUs: Micros, lengthUs: Micros): number {
  const atStart = samples.findLast(({ atUs }) => atUs <= fromUs)?.value ?? Infinity;
  const inside = samples.filter(({ atUs }) => atUs > fromUs && atUs <= fromUs + lengthUs);
  return inside.reduce((lowest, { value }) => Math.min(lowest, value), atStart);
}
