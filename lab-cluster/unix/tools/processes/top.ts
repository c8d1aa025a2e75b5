// top: shows the processes that use most CPU time, again and again.
import type { Bytes, ProcessFacts, System } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { byToolkit, defineTool } from '../../tool.ts';
import { gnuTop } from '../gnu/top.ts';
import { Accounts } from '../shared/accounts.ts';
import { commandLine } from '../shared/process-names.ts';
import { readLoad, readMemory } from '../shared/proc-facts.ts';
import { parseSeconds } from '../shared/seconds.ts';

const STATES = { running: 'R', sleeping: 'S', stopped: 'T', zombie: 'Z' } as const;
const DEFAULT_DELAY_S = 5;

export const top = defineTool({
  names: ['top'],
  run: byToolkit({
    gnu: gnuTop,
    busybox: textTool({
      options: { letters: 'bHn:d:', ignored: 'H' },
      usage: '[-bH] [-n COUNT] [-d SECONDS]',
      *run(io, options) {
        const { process } = io;
        const { system, files } = process;
        const rounds = options.has('n') ? parseCount(options.value('n') ?? '', 1) : Number.POSITIVE_INFINITY;
        const delay = options.value('d');
        const delayS = delay === undefined ? DEFAULT_DELAY_S : parseSeconds(delay);
        if (delayS === undefined) throw new ToolFailure(`invalid number '${delay}'`);
        const accounts = new Accounts(files);
        const cpuTimes = (): Map<number, number> => new Map(system.processes.map(({ pid, cpuUs }) => [pid, cpuUs]));
        let before = cpuTimes();
        let since = system.clock.nowUs;
        for (let round = 1; ; round++) {
          const elapsedUs = Math.max(1, system.clock.nowUs - since);
          const { totalKb, freeKb, cachedKb } = readMemory(files);
          if (!options.has('b')) io.print('\x1b[H\x1b[J');
          io.print(
            `Mem: ${totalKb - freeKb - cachedKb}K used, ${freeKb}K free, 0K shrd, 0K buff, ${cachedKb}K cached\n`,
          );
          io.print(`${loadLines(system, before, elapsedUs)}Load average: ${readLoad(files).join(' ')}\n`);
          io.print('  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND\n');
          const used = (shown: ProcessFacts): number => shown.cpuUs - (before.get(shown.pid) ?? 0);
          for (const shown of [...system.processes].sort((a, b) => used(b) - used(a) || a.pid - b.pid)) {
            const { pid, parentPid, uid, state, memoryBytes } = shown;
            const kilobytes = Math.ceil(memoryBytes / 1024);
            const memoryShare = Math.round((kilobytes * 100) / totalKb);
            const cpuShare = Math.round((used(shown) * 100) / elapsedUs / system.cpus);
            const numbers = `${pad(kilobytes, 6)} ${pad(memoryShare, 3)}%   0 ${pad(cpuShare, 3)}%`;
            io.print(
              `${pad(pid, 5)} ${pad(parentPid, 5)} ${accounts.userName(uid).slice(0, 8).padEnd(8)} ${STATES[state]}   ${numbers} ${commandLine(shown)}\n`,
            );
          }
          if (round >= rounds) return 0;
          before = cpuTimes();
          since = system.clock.nowUs;
          yield* io.flush();
          yield* process.sleep(delayS * 1000);
        }
      },
    }),
  }),
});

function loadLines({ processes, cpus }: System, before: ReadonlyMap<number, number>, elapsedUs: number): Bytes {
  const used = processes.reduce((sum, { pid, cpuUs }) => sum + cpuUs - (before.get(pid) ?? 0), 0);
  const user = Math.min(100, Math.round((used * 100) / elapsedUs / cpus));
  return `CPU:  ${pad(user, 2)}% usr   0% sys   0% nic ${pad(100 - user, 3)}% idle   0% io   0% irq   0% sirq\n`;
}

function pad(value: number, width: number): Bytes {
  return String(value).padStart(width);
}
