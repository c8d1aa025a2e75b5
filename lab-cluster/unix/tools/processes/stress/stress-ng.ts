// stress-ng: like stress, with more options and percentages. Simplified: all kinds of workers but `vm` and those of
// disks compute.
import type { Task } from '../../../../base/sim/sim.ts';
import { type FlagSyntax, scanFlags } from '../../../../base/text/flags.ts';
import type { Bytes, Process, Program } from '../../../program.ts';
import { defineTool } from '../../../tool.ts';
import { parseBytes, parseTimeMs } from './amounts.ts';
import { cpuHog, diskHog, memoryHog, superviseHogs } from './hogs.ts';

const SHORT: Readonly<Record<string, string>> = {
  c: 'cpu',
  m: 'vm',
  i: 'io',
  d: 'hdd',
  t: 'timeout',
  l: 'cpu-load',
  q: 'quiet',
};
/** Options without a value. */
const FLAGS =
  /^(?:quiet|verbose|metrics|metrics-brief|times|tz|vm-keep|vm-populate|verify|aggressive|no-rand-seed|oomable|perf|version|help)$/;
const SYNTAX: FlagSyntax<Bytes> = {
  style: 'getopt',
  find: nameOf,
  valueKind: (name) => (FLAGS.test(name) ? 'none' : 'required'),
};
/** Kinds of workers, besides cpu, vm and those of disks. */
const COMPUTING = ['matrix', 'memcpy', 'cache', 'bsearch', 'qsort', 'fork', 'switch', 'stream'];
const DISKS = ['io', 'hdd', 'iomix'];
const DEFAULT_BYTES = 256 * 1024 ** 2;
const DEFAULT_TIMEOUT = '1d';

interface HogKind {
  readonly name: string;
  readonly count: number;
  readonly program: Program;
}

export const stressNg = defineTool({
  names: ['stress-ng'],
  folder: '/usr/bin',
  *run(process) {
    const options = readOptions(process.argv);
    if (options.has('version')) yield* process.print('stress-ng, version 0.17.06 (gcc, x86_64 Linux)\n');
    const wrong = [...options].find(([name, value]) => problemOf(name, value));
    if (wrong !== undefined) {
      yield* process.complain(`stress-ng: invalid option or value: --${wrong[0]} ${wrong[1]}\n`);
      return 1;
    }
    if (options.has('version')) return 0;
    return yield* putLoad(process, options);
  },
});

/** Options by their long names: `-c 2`, `-c2`, `--cpu 2` and `--cpu=2` are the same. */
function readOptions(argv: readonly Bytes[]): ReadonlyMap<Bytes, Bytes> {
  const options = new Map<Bytes, Bytes>();
  for (const token of scanFlags(argv.slice(1), SYNTAX)) {
    if (token.type === 'flag') options.set(token.flag, token.value ?? '');
    else if (token.type !== 'dashes') options.set(nameOf(token.word), '');
  }
  return options;
}

function nameOf(written: Bytes): Bytes {
  return (/^-\w$/.test(written) ? SHORT[written.charAt(1)] : undefined) ?? written.replace(/^-+/, '');
}

function problemOf(name: Bytes, value: Bytes): boolean {
  if (name === 'timeout') return parseTimeMs(value) === undefined;
  if (name === 'vm-bytes') return !value.endsWith('%') && parseBytes(value) === undefined;
  if ([...COMPUTING, ...DISKS, 'cpu', 'vm', 'cpu-load'].includes(name)) return !/^\d{1,4}$/.test(value);
  return !FLAGS.test(name) && !/^(?:cpu|vm|hdd|matrix|temp)-\w+$/.test(name);
}

function* putLoad(process: Process, options: ReadonlyMap<Bytes, Bytes>): Task<number> {
  const { clock } = process.system;
  const say = function* (text: Bytes): Task<void> {
    if (!options.has('quiet')) yield* process.complain(`stress-ng: info:  [${process.pid}] ${text}\n`);
  };
  const kinds = hogKinds(process, options);
  if (kinds.length === 0) {
    yield* process.complain(`stress-ng: error: [${process.pid}] No stress workers invoked\n`);
    return 1;
  }
  const timeoutMs = parseTimeMs(options.get('timeout') ?? DEFAULT_TIMEOUT) || Number.POSITIVE_INFINITY;
  yield* say(`setting to a ${timeoutMs / 1000} secs run per stressor`);
  yield* say(`dispatching hogs: ${kinds.map(({ count, name }) => `${count} ${name}`).join(', ')}`);
  const startUs = clock.nowUs;
  const hogs = kinds.flatMap(({ count, program }) => Array.from({ length: count }, () => program));
  const failed = yield* superviseHogs(process, hogs, timeoutMs);
  const seconds = ((clock.nowUs - startUs) / 1_000_000).toFixed(2);
  if (failed === undefined)
    yield* say(`passed: ${hogs.length}: ${kinds.map(({ count, name }) => `${name} (${count})`).join(' ')}`);
  yield* say(`${failed === undefined ? 'successful' : 'unsuccessful'} run completed in ${seconds} secs`);
  return failed === undefined ? 0 : 2;
}

function hogKinds({ system }: Process, options: ReadonlyMap<Bytes, Bytes>): readonly HogKind[] {
  const load = Math.min(100, Number(options.get('cpu-load') ?? 100)) / 100;
  const kinds: HogKind[] = [];
  const add = (name: string, program: (count: number) => Program): void => {
    const value = options.get(name);
    if (value === undefined) return;
    // 0 stands for one worker on each CPU.
    const count = Number(value) || Math.ceil(system.cpus);
    kinds.push({ name, count, program: program(count) });
  };
  add('cpu', () => cpuHog(load));
  for (const name of COMPUTING) add(name, () => cpuHog());
  for (const name of DISKS) add(name, () => diskHog);
  add('vm', (count) => memoryHog({ bytes: memoryOf(system, options.get('vm-bytes')) / count, ...hangOf(options) }));
  return kinds;
}

/** All workers together. A percentage is one of the memory that is free. */
function memoryOf({ memory: { limitBytes, usedBytes } }: Process['system'], text: Bytes | undefined): number {
  const [, percent] = /^(\d+(?:\.\d+)?)%$/.exec(text ?? '') ?? [];
  if (percent !== undefined) return (Math.max(0, limitBytes - usedBytes) * Number(percent)) / 100;
  return parseBytes(text ?? '') ?? DEFAULT_BYTES;
}

function hangOf(options: ReadonlyMap<Bytes, Bytes>): { readonly hangMs?: number } {
  const text = options.get('vm-hang');
  return text === undefined || options.has('vm-keep') ? {} : { hangMs: parseTimeMs(text) || Number.POSITIVE_INFINITY };
}
