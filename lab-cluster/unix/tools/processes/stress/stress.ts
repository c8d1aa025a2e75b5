// stress: puts load on CPU, memory and disk with workers.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Bytes, Process } from '../../../program.ts';
import { type Options, type OptionSpec, parseOptions } from '../../../text/options.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { defineTool } from '../../../tool.ts';
import { parseBytes, parseTimeMs } from './amounts.ts';
import { cpuHog, diskHog, memoryHog, superviseHogs } from './hogs.ts';

/** Capital letters stand for options that have only a long name. */
const OPTIONS: OptionSpec = {
  letters: 'c:i:m:d:t:vqn?B:S:H:KD:O:V',
  long: {
    cpu: 'c',
    io: 'i',
    vm: 'm',
    hdd: 'd',
    timeout: 't',
    verbose: 'v',
    quiet: 'q',
    'dry-run': 'n',
    help: '?',
    'vm-bytes': 'B',
    'vm-stride': 'S',
    'vm-hang': 'H',
    'vm-keep': 'K',
    'hdd-bytes': 'D',
    backoff: 'O',
    version: 'V',
  },
};
const USAGE = `Usage: stress [OPTION [ARG]]...
Starts workers that put load on the system.

 -c, --cpu N        workers that compute
 -i, --io N         workers that write buffers to the disk
 -m, --vm N         workers that use memory
     --vm-bytes B   memory of each (256MB)
     --vm-hang N    seconds for which each keeps its memory (0: forever)
     --vm-keep      keep the memory, and write to it again
 -d, --hdd N        workers that write files
 -t, --timeout N    end after N seconds
 -n, --dry-run      only say what would be done
 -q, --quiet        say nothing
`;
const DEFAULT_BYTES = '256M';

export const stress = defineTool({
  names: ['stress'],
  folder: '/usr/bin',
  *run(process) {
    try {
      const options = parseOptions(process.argv, OPTIONS);
      if (options.has('V')) yield* process.print('stress 1.0.4\n');
      else if (options.has('?') || options.given.length === 0) yield* process.print(USAGE);
      else return yield* putLoad(process, options);
      return 0;
    } catch (error) {
      if (!(error instanceof ToolFailure)) throw error;
      yield* process.complain(`stress: FAIL: [${process.pid}] ${error.message}\n`);
      return 1;
    }
  },
});

function* putLoad(process: Process, options: Options): Task<number> {
  const say = function* (kind: string, text: Bytes): Task<void> {
    const line = `stress: ${kind}: [${process.pid}] ${text}\n`;
    if (kind !== 'info') yield* process.complain(line);
    else if (!options.has('q')) yield* process.print(line);
  };
  const count = (letter: string): number =>
    read(options, letter, '0', (text) => (/^\d{1,4}$/.test(text) ? Number(text) : undefined));
  const [cpu, io, vm, hdd] = [count('c'), count('i'), count('m'), count('d')] as const;
  const bytes = read(options, 'B', DEFAULT_BYTES, parseBytes);
  const hangMs = options.has('H') ? read(options, 'H', '0', parseTimeMs) || Number.POSITIVE_INFINITY : undefined;
  const timeoutMs = read(options, 't', '0', parseTimeMs) || Number.POSITIVE_INFINITY;
  yield* say('info', `dispatching hogs: ${cpu} cpu, ${io} io, ${vm} vm, ${hdd} hdd`);
  const memory = memoryHog({ bytes, ...(hangMs === undefined || options.has('K') ? {} : { hangMs }) });
  const hogs = [
    ...Array.from({ length: cpu }, () => cpuHog()),
    ...Array.from({ length: io + hdd }, () => diskHog),
    ...Array.from({ length: vm }, () => memory),
  ];
  if (options.has('n') || hogs.length === 0) return 0;
  const { clock } = process.system;
  const startUs = clock.nowUs;
  const failed = yield* superviseHogs(process, hogs, timeoutMs);
  const seconds = Math.floor((clock.nowUs - startUs) / 1_000_000);
  if (failed === undefined) {
    yield* say('info', `successful run completed in ${seconds}s`);
    return 0;
  }
  yield* say('FAIL', `(416) <-- worker ${failed.pid} got signal ${failed.signal}`);
  yield* say('WARN', '(418) now reaping child worker processes');
  yield* say('FAIL', `(452) failed run completed in ${seconds}s`);
  return 1;
}

function read(options: Options, letter: string, unset: Bytes, parse: (text: Bytes) => number | undefined): number {
  const text = options.value(letter) ?? unset;
  const value = parse(text);
  if (value === undefined) throw new ToolFailure(`unrecognized value: ${text}`);
  return value;
}
