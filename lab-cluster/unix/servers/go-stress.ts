// The program of the image vish/stress: takes memory in small parts, then computes until something stops it.
import { parseDurationMs } from '../../base/text/duration.ts';
import type { Bytes } from '../program.ts';
import { defineServer } from '../tool.ts';
import { cpuHog } from '../tools/processes/stress/hogs.ts';
import { optionValue } from './option-values.ts';

const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  k: 1000,
  Ki: 1024,
  M: 1e6,
  Mi: 1024 ** 2,
  G: 1e9,
  Gi: 1024 ** 3,
};
/** It reports its memory to the kernel this often. */
const MAX_PARTS = 100;

export const goStress = defineServer({
  names: ['go-stress'],
  *run(process) {
    const { argv } = process;
    const total = optionValue(argv, 'mem-total') ?? '0';
    const part = optionValue(argv, 'mem-alloc-size') ?? '4Ki';
    const pause = optionValue(argv, 'mem-alloc-sleep') ?? '1ms';
    const cpus = Math.min(100, Number(optionValue(argv, 'cpus') ?? 0));
    const [totalBytes, partBytes, pauseMs] = [bytesOf(total), bytesOf(part), parseDurationMs(pause)];
    if (totalBytes === undefined || !partBytes || typeof pauseMs === 'string' || !Number.isInteger(cpus)) {
      yield* process.complain('invalid value for an option\n');
      return 2;
    }
    yield* process.complain(
      `Allocating "${total}" memory, in "${part}" chunks, with a ${pause} sleep between allocations\n`,
    );
    for (let worker = 0; worker < cpus; worker++) {
      yield* process.complain('Spawning a thread to consume CPU\n');
      process.fork(cpuHog());
    }
    const step = Math.max(partBytes, totalBytes / MAX_PARTS);
    for (let used = step; used <= totalBytes; used += step) {
      yield* process.sleep((step / partBytes) * Math.max(0, pauseMs));
      yield* process.useMemory(used);
    }
    yield* process.complain(`Allocated "${total}" memory\n`);
    for (;;) yield* process.pause();
  },
});

function bytesOf(text: Bytes): number | undefined {
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?)(\w*)$/.exec(text) ?? [];
  const factor = UNITS[unit];
  return digits === undefined || factor === undefined ? undefined : Number(digits) * factor;
}
