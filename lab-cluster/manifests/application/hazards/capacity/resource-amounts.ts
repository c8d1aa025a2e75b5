// Requests and limits with a wrong unit, and limits that are too small for what the container is told to use.
import { milliValue, wholeValue } from '../../../../api/shared/quantities/quantity.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { settingsOf } from '../../container-settings.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { CANNOT_START } from '../../pod-failures.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import type { PlacedContainer, Workload } from '../../workload.ts';
import { imageOf } from '../reading/image-facts.ts';
import { forContainers, type Hazard } from '../reading/pod-rule.ts';

/** A smaller limit has a wrong unit. */
export const MIN_LIMIT_BYTES = 256 * 1_024;

/** A larger number is not meant as mebibytes. */
const MAX_MEBIBYTES = 32_768;
/** More than any node of a usual cluster has. */
const MIN_ODD_CORES = 100;
const MAX_MEMORY_BYTES = 4 * 1_024 ** 4;

const causes = defineWording({
  limitInBytes: (evidence: { isMilli: boolean; resource: string; amount: string; path: Path; value: string }) => {
    const { isMilli, resource, amount, path, value } = evidence;
    return {
      because: isMilli
        ? `m means thousandths, so the ${resource} limit ${amount} is ${milliValue(amount) / 1_000} bytes`
        : `the ${resource} limit ${amount} is ${wholeValue(amount)} bytes`,
      repair:
        amount.endsWith('i') || wholeValue(amount) > MAX_MEBIBYTES
          ? safe('Use the unit Mi or Gi')
          : replacement({ path }, value, safe(`Write ${value}`)),
    };
  },
  isEvicted: () => ({ state: 'is evicted' }),
  findsNoNode: () => ({ state: 'finds no node' }),
  wholeCores: ({ cpu, path, value }: { cpu: string; path: Path; value: string }) => ({
    because: `cpu ${cpu} asks for ${wholeValue(cpu)} whole cores`,
    repair: replacement({ path }, value, safe(`Write ${value}`)),
  }),
  hugeMemory: ({ requests }: { requests: Readonly<Record<string, string>> }) => ({
    because: `memory ${requests['memory']} is more than nodes have`,
    repair: safe('Correct the unit'),
  }),
  isKilledForLackOfMemory: () => ({ state: 'is killed for lack of memory' }),
  imageNeedsMore: ({ name, limit }: { name: string; limit: string }) => ({
    because: `the image ${name} needs more memory than the limit of ${limit}`,
    repair: safe('Raise the limit'),
  }),
  heapFillsLimit: ({ heap, limit }: { heap: { readonly option: string; readonly bytes: number }; limit: string }) => ({
    because: `${heap.option} lets the heap alone fill the memory limit of ${limit}`,
    repair: safe('Raise the limit, or make the heap at most three quarters of it'),
  }),
});

export const resourceAmounts = defineRule<Finding>(
  forContainers(function* (placed, workload, around) {
    const { limits = {}, requests = {} } = placed.container.resources ?? {};
    const at = [...placed.path, 'resources'];
    for (const resource of ['memory', 'ephemeral-storage']) {
      const limit = limits[resource];
      if (limit === undefined || milliValue(limit) === 0 || wholeValue(limit) >= MIN_LIMIT_BYTES) continue;
      const path = [...at, 'limits', resource];
      const isMilli = limit.endsWith('m');
      const number = Number.parseFloat(limit);
      const value = isMilli ? `${number}Mi` : `${wholeValue(limit)}${wholeValue(limit) <= 16 ? 'Gi' : 'Mi'}`;
      yield {
        name: 'wrong-unit',
        outcome: 'fails',
        ...(resource === 'memory' ? CANNOT_START : causes.isEvicted()),
        path,
        ...causes.limitInBytes({ isMilli, resource, amount: limit, path, value }),
      };
      if (resource === 'memory') return;
    }
    const list = requests['cpu'] === undefined ? 'limits' : 'requests';
    const cpu = requests['cpu'] ?? limits['cpu'];
    const tooLarge = {
      name: 'wrong-unit',
      outcome: 'may-fail',
      ...causes.findsNoNode(),
      stopsPod: 'at-start',
    } as const;
    const value = cpu === undefined ? undefined : meantCpu(cpu);
    if (cpu !== undefined && value !== undefined) {
      const path = [...at, list, 'cpu'];
      yield { ...tooLarge, path, ...causes.wholeCores({ cpu, path, value }) };
    }
    if (wholeValue(requests['memory']) > MAX_MEMORY_BYTES) {
      yield { ...tooLarge, path: [...at, 'requests', 'memory'], ...causes.hugeMemory({ requests }) };
    }
    if (wholeValue(limits['memory']) > 0) yield* smallLimit(limits['memory'] ?? '', placed, workload, around);
  }),
);

/**
 * Round numbers such as 250 are meant as thousandths. Undefined for other amounts, because large machines may need
 * them.
 */
export function meantCpu(cpu: string): string | undefined {
  if (wholeValue(cpu) < MIN_ODD_CORES || !/^\d*[05]0$|[kMGi]$/.test(cpu)) return undefined;
  const number = /[MGi]/.test(cpu) ? Number.parseFloat(cpu) : wholeValue(cpu);
  return cpu.includes('G') ? String(number) : `${number}m`;
}

function* smallLimit(
  limit: string,
  placed: PlacedContainer,
  workload: Workload,
  around: Surroundings,
): Iterable<Hazard> {
  const { container } = placed;
  const effect = {
    name: 'memory-limit-too-small',
    ...causes.isKilledForLackOfMemory(),
    stopsPod: 'later',
    path: [...placed.path, 'resources', 'limits', 'memory'],
  } as const;
  const { name, definition, traits } = imageOf(container, around);
  // The rule for image files reports the conditions that they describe.
  const describes = (test: 'memoryBelow' | 'heapAboveLimit'): boolean =>
    traits?.conditions?.some(({ when }) => when[test] !== undefined) === true;
  if (
    !describes('memoryBelow') &&
    container.command === undefined &&
    container.args === undefined &&
    wholeValue(limit) < (definition?.memoryBytes ?? 0) / 2
  ) {
    yield { ...effect, outcome: 'fails', ...causes.imageNeedsMore({ name, limit }) };
    return;
  }
  if (describes('heapAboveLimit')) return;
  const { variables, words } = settingsOf(workload, placed, around);
  for (const { text, isSecret } of [...variables.values(), ...words]) {
    const heaps = isSecret || !/-Xm|old.space/.test(text) ? [] : heapsIn(text);
    // A JVM needs memory besides its heap. A maximum that only equals the limit is often never reached.
    const heap = heaps.find(({ option, bytes }) =>
      option.startsWith('-Xms') ? bytes >= wholeValue(limit) : bytes > wholeValue(limit),
    );
    if (heap === undefined) continue;
    yield { ...effect, outcome: 'may-fail', ...causes.heapFillsLimit({ heap, limit }) };
    return;
  }
}

function heapsIn(text: string): readonly { readonly option: string; readonly bytes: number }[] {
  return [...text.matchAll(/-Xm[sx](\d+)([kmg])|--max.old.space.size=(\d+)/gi)].map(
    ([option, size, unit = 'm', megabytes]) => ({
      option,
      bytes: Number(size ?? megabytes) * 1_024 ** ('kmg'.indexOf(unit.toLowerCase()) + 1),
    }),
  );
}
