// top of procps: shows the processes that use most CPU time, again and again.
import type { Bytes, ProcessFacts, System } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { Accounts } from '../shared/accounts.ts';
import { commandLine, programName } from '../shared/process-names.ts';
import { readLoad, readMemory } from '../shared/proc-facts.ts';
import { parseSeconds } from '../shared/seconds.ts';
import { formatTime } from '../shared/time-text.ts';
import { runningTime } from '../shared/running-time.ts';

const STATES = { running: 'R', sleeping: 'S', stopped: 'T', zombie: 'Z' } as const;
/** So that a process that has just begun does not seem to use all CPUs. */
const MIN_INTERVAL_US = 1_000_000;
const DEFAULT_DELAY = '3';

export const gnuTop = textTool({
  options: { letters: 'bcHin:d:p:u:o:1w::S', ignored: '1Hiou' },
  usage: '-hv | -bcEeHiOSs1 -d secs -n max -u|U user -p pid(s) -o field -w [cols]',
  *run(io, options) {
    const { system } = io.process;
    const rounds = options.has('n') ? parseCount(options.value('n') ?? '', 1) : Number.POSITIVE_INFINITY;
    const delay = options.value('d') ?? DEFAULT_DELAY;
    const delayS = parseSeconds(delay);
    if (delayS === undefined) throw new ToolFailure(`bad delay interval '${delay}'`);
    const pids = options.value('p')?.split(',').map(Number);
    let before: ReadonlyMap<number, number> = new Map();
    let sinceUs = 0;
    for (let round = 1; ; round++) {
      if (!options.has('b')) io.print('\x1b[H\x1b[J');
      const processes = system.processes.filter(({ pid }) => pids === undefined || pids.includes(pid));
      const elapsedUs = Math.max(1, system.clock.nowUs - sinceUs);
      const share = (shown: ProcessFacts): number => {
        const sinceStartUs = Math.max(MIN_INTERVAL_US, system.clock.nowUs - Math.max(sinceUs, shown.startedAtUs));
        return (
          ((shown.cpuUs - (before.get(shown.pid) ?? 0)) * 100) /
          Math.max(MIN_INTERVAL_US, Math.min(elapsedUs, sinceStartUs))
        );
      };
      io.print(
        summary(
          io,
          processes,
          processes.reduce((sum, shown) => sum + share(shown), 0),
        ),
      );
      io.print('\n    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND\n');
      const accounts = new Accounts(io.process.files);
      for (const shown of [...processes].sort((a, b) => share(b) - share(a) || a.pid - b.pid))
        io.print(
          row(io, shown, { user: accounts.userName(shown.uid), share: share(shown), showsArguments: options.has('c') }),
        );
      if (round >= rounds) return 0;
      before = new Map(system.processes.map(({ pid, cpuUs }) => [pid, cpuUs]));
      sinceUs = system.clock.nowUs;
      yield* io.flush();
      yield* io.process.sleep(delayS * 1000);
    }
  },
});

function summary({ process }: ToolIo, processes: readonly ProcessFacts[], used: number): Bytes {
  const { clock, cpus }: System = process.system;
  const count = (state?: ProcessFacts['state']): string =>
    String(processes.filter((shown) => state === undefined || shown.state === state).length).padStart(3);
  const user = Math.min(100, used / Math.max(1, cpus));
  const { totalKb, freeKb, cachedKb, availableKb } = readMemory(process.files);
  const mebibytes = (kilobytes: number): string => (kilobytes / 1024).toFixed(1).padStart(8);
  return [
    `top - ${formatTime('%H:%M:%S', clock.calendar.dateUs(clock.nowUs) / 1_000_000)} up ${runningTime(process.files)},  0 user,  load average: ${readLoad(process.files).slice(0, 3).join(', ')}`,
    `Tasks: ${count()} total, ${count('running')} running, ${count('sleeping')} sleeping, ${count('stopped')} stopped, ${count('zombie')} zombie`,
    `%Cpu(s): ${user.toFixed(1).padStart(4)} us,  0.0 sy,  0.0 ni,${(100 - user).toFixed(1).padStart(5)} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st`,
    `MiB Mem : ${mebibytes(totalKb)} total, ${mebibytes(freeKb)} free, ${mebibytes(totalKb - freeKb - cachedKb)} used, ${mebibytes(cachedKb)} buff/cache`,
    `MiB Swap: ${mebibytes(0)} total, ${mebibytes(0)} free, ${mebibytes(0)} used. ${mebibytes(availableKb)} avail Mem`,
    '',
  ].join('\n');
}

interface RowFacts {
  readonly user: Bytes;
  readonly share: number;
  readonly showsArguments: boolean;
}

function row({ process }: ToolIo, shown: ProcessFacts, { user, share, showsArguments }: RowFacts): Bytes {
  const kilobytes = Math.ceil(shown.memoryBytes / 1024);
  const memoryShare = ((kilobytes * 100) / readMemory(process.files).totalKb).toFixed(1);
  const seconds = shown.cpuUs / 1_000_000;
  const time = `${Math.floor(seconds / 60)}:${(seconds % 60).toFixed(2).padStart(5, '0')}`;
  const sizes = [kilobytes, kilobytes, 0].map((size) => String(size).padStart(7)).join('');
  return (
    `${String(shown.pid).padStart(7)} ${user.slice(0, 8).padEnd(8)}  20   0 ${sizes} ${STATES[shown.state]} ` +
    `${share.toFixed(1).padStart(5)} ${memoryShare.padStart(5)} ${time.padStart(9)} ${showsArguments ? commandLine(shown) : programName(shown)}\n`
  );
}
