// ps: lists the processes of the container.
import type { Bytes, ProcessFacts } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { byToolkit, defineTool } from '../../tool.ts';
import { gnuPs } from '../gnu/ps.ts';
import { ignoredOptionLimit } from '../../unsimulated.ts';
import { Accounts } from '../shared/accounts.ts';
import { commandLine, programName } from '../shared/process-names.ts';

interface Column {
  readonly header: string;
  readonly width: number;
  readonly isNumber?: boolean;
  value(process: ProcessFacts, accounts: Accounts, nowUs: number): Bytes | number;
}

const STATES = { running: 'R', sleeping: 'S', stopped: 'T', zombie: 'Z' } as const;

const COLUMNS: Readonly<Record<string, Column>> = {
  args: { header: 'COMMAND', width: 0, value: commandLine },
  comm: { header: 'COMMAND', width: 16, value: programName },
  etime: { header: 'ELAPSED', width: 7, value: ({ startedAtUs }, _, nowUs) => minutes(nowUs - startedAtUs) },
  group: { header: 'GROUP', width: 8, value: ({ gid }, accounts) => accounts.groupName(gid) },
  nice: { header: 'NI', width: 5, isNumber: true, value: () => 0 },
  pgid: { header: 'PGID', width: 5, isNumber: true, value: ({ group }) => group },
  pid: { header: 'PID', width: 5, isNumber: true, value: ({ pid }) => pid },
  ppid: { header: 'PPID', width: 5, isNumber: true, value: ({ parentPid }) => parentPid },
  rss: { header: 'RSS', width: 4, value: ({ memoryBytes }) => Math.ceil(memoryBytes / 1024) },
  stat: { header: 'STAT', width: 4, value: ({ state }) => STATES[state] },
  time: { header: 'TIME', width: 5, value: ({ cpuUs }) => minutes(cpuUs).padStart(5) },
  tty: { header: 'TT', width: 6, value: () => '?' },
  user: { header: 'USER', width: 8, value: ({ uid }, accounts) => accounts.userName(uid).slice(0, 8) },
  vsz: { header: 'VSZ', width: 4, value: ({ memoryBytes }) => Math.ceil(memoryBytes / 1024) },
};

export const ps = defineTool({
  names: ['ps'],
  run: byToolkit({
    gnu: gnuPs,
    busybox: textTool({
      // Like busybox, it accepts the options of other systems, such as `aux` and `-ef`, and ignores them.
      options: { letters: 'o:TaAdefFlwwyjuxp:', ignored: 'T' },
      usage: '[-o COL1,COL2=HEADER] [-T]',
      *run(io, options) {
        const { system, files } = io.process;
        if (options.values('p').length > 0) yield* io.process.notSimulated(ignoredOptionLimit('-p'), 'ps: ');
        const chosen = options.values('o').flatMap((list) => list.split(','));
        const columns = (chosen.length === 0 ? ['pid', 'user', 'time', 'args'] : chosen).map((text) => {
          const [name = '', header] = text.split('=');
          const column = COLUMNS[name];
          if (column === undefined)
            throw new ToolFailure(`bad -o argument '${name}', supported arguments: ${Object.keys(COLUMNS).join(',')}`);
          return { ...column, header: header ?? column.header };
        });
        const accounts = new Accounts(files);
        const line = (cells: readonly (Bytes | number)[]): Bytes =>
          cells
            .map((cell, index) => {
              const { width = 0, isNumber } = columns[index] ?? {};
              if (isNumber === true) return String(cell).padStart(width);
              return index === columns.length - 1 ? String(cell) : String(cell).padEnd(width);
            })
            .join(' ');
        io.print(
          `${line(columns.map((column) => (column.isNumber === true ? column.header.padEnd(column.width) : column.header)))}\n`,
        );
        const width = io.process.descriptors.get(1)?.terminal?.columns;
        for (const process of system.processes) {
          io.print(
            `${line(columns.map((column) => column.value(process, accounts, system.clock.nowUs))).slice(0, width)}\n`,
          );
        }
        return 0;
      },
    }),
  }),
});

function minutes(us: number): Bytes {
  const seconds = Math.floor(us / 1_000_000);
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}
