// The columns of ps from procps.
import type { Bytes, Process, ProcessFacts } from '../../program.ts';
import { Accounts } from '../shared/accounts.ts';
import { commandLine, programName } from '../shared/process-names.ts';
import { readMemory, readText } from '../shared/proc-facts.ts';
import { formatTime } from '../shared/time-text.ts';

export interface PsColumn {
  readonly header: string;
  readonly width: number;
  readonly isLeft?: boolean;
  readonly showsTree?: boolean;
  value(shown: ProcessFacts): Bytes | number;
}

const STATES = { running: 'R', sleeping: 'S', stopped: 'T', zombie: 'Z' } as const;
const DAY_S = 86_400;

/** Other names of columns. */
const ALIASES: Readonly<Record<string, string>> = {
  '%cpu': 'pcpu',
  '%mem': 'pmem',
  command: 'args',
  cputime: 'time',
  egid: 'gid',
  egroup: 'group',
  euid: 'uid',
  euser: 'user',
  lwp: 'tid',
  nice: 'ni',
  pgrp: 'pgid',
  rgroup: 'group',
  rssize: 'rss',
  rsz: 'rss',
  ruser: 'user',
  sess: 'sid',
  session: 'sid',
  state: 's',
  thcount: 'nlwp',
  tname: 'tty',
  tt: 'tty',
  ucmd: 'comm',
  uname: 'user',
  vsize: 'vsz',
};

export class PsColumns {
  readonly #process: Process;
  readonly #accounts: Accounts;
  readonly #columns: Readonly<Record<string, PsColumn>>;

  constructor(process: Process) {
    this.#process = process;
    this.#accounts = new Accounts(process.files);
    this.#columns = { ...this.#numbers(), ...this.#texts(), ...this.#times() };
  }

  find(name: Bytes): PsColumn | undefined {
    const plain = name.toLowerCase();
    const found = ALIASES[plain] ?? plain;
    const column = Object.hasOwn(this.#columns, found) ? this.#columns[found] : undefined;
    return column && /^(?:tt|euser|cmd)$/.test(plain) ? { ...column, header: plain.toUpperCase() } : column;
  }

  /** `?` for a process without a terminal. */
  terminalOf({ pid }: ProcessFacts): Bytes {
    const target = this.#process.files.readLink(`/proc/${pid}/fd/0`);
    return target.ok && target.value.startsWith('/dev/pts/') ? target.value.slice('/dev/'.length) : '?';
  }

  #ageS({ startedAtUs }: ProcessFacts): number {
    return (this.#process.system.clock.nowUs - startedAtUs) / 1_000_000;
  }

  #share(shown: ProcessFacts): number {
    return shown.cpuUs / 10_000 / Math.max(0.01, this.#ageS(shown)) || 0;
  }

  #startedS({ startedAtUs }: ProcessFacts): number {
    const { calendar } = this.#process.system.clock;
    return calendar.dateUs(startedAtUs) / 1_000_000;
  }

  #numbers(): Readonly<Record<string, PsColumn>> {
    const { files } = this.#process;
    const pidWidth = Math.max(5, readText(files, '/proc/sys/kernel/pid_max').trim().length);
    const kilobytes = ({ memoryBytes }: ProcessFacts): number => Math.ceil(memoryBytes / 1024);
    return {
      pid: { header: 'PID', width: pidWidth, value: ({ pid }) => pid },
      ppid: { header: 'PPID', width: pidWidth, value: ({ parentPid }) => parentPid },
      pgid: { header: 'PGID', width: pidWidth, value: ({ group }) => group },
      sid: { header: 'SID', width: pidWidth, value: ({ group }) => group },
      tid: { header: 'LWP', width: pidWidth, value: ({ pid }) => pid },
      nlwp: { header: 'NLWP', width: 4, value: () => 1 },
      uid: { header: 'UID', width: 5, value: ({ uid }) => uid },
      gid: { header: 'GID', width: 5, value: ({ gid }) => gid },
      ni: { header: 'NI', width: 3, value: () => 0 },
      pri: { header: 'PRI', width: 3, value: () => 19 },
      opri: { header: 'PRI', width: 3, value: () => 80 },
      f: { header: 'F', width: 1, value: ({ parentPid }) => (parentPid === 0 ? 4 : 0) },
      psr: { header: 'PSR', width: 3, value: () => 0 },
      c: { header: 'C', width: 2, value: (shown) => Math.min(99, Math.floor(this.#share(shown))) },
      pcpu: { header: '%CPU', width: 4, value: (shown) => this.#share(shown).toFixed(1) },
      pmem: {
        header: '%MEM',
        width: 4,
        value: (shown) =>
          ((kilobytes(shown) * 100) / (readMemory(files).totalKb || Number.POSITIVE_INFINITY)).toFixed(1),
      },
      rss: { header: 'RSS', width: 5, value: kilobytes },
      vsz: { header: 'VSZ', width: 6, value: kilobytes },
    };
  }

  #texts(): Readonly<Record<string, PsColumn>> {
    const own = this.#process;
    const name = (text: Bytes): Bytes => (text.length > 8 ? `${text.slice(0, 7)}+` : text);
    const stat = (shown: ProcessFacts): Bytes => {
      const isInFront = shown.group === own.group && this.terminalOf(shown) !== '?';
      return `${STATES[shown.state]}${shown.parentPid === 0 ? 's' : ''}${isInFront ? '+' : ''}`;
    };
    const args = {
      width: 27,
      isLeft: true,
      value: (shown: ProcessFacts) =>
        shown.state === 'zombie' ? `${commandLine(shown)} <defunct>` : commandLine(shown),
    };
    return {
      args: { ...args, showsTree: true, header: 'COMMAND' },
      cmd: { ...args, showsTree: true, header: 'CMD' },
      comm: {
        header: 'COMMAND',
        width: 15,
        isLeft: true,
        showsTree: true,
        value: (shown) => programName(shown).slice(0, 15),
      },
      group: { header: 'GROUP', width: 8, isLeft: true, value: ({ gid }) => name(this.#accounts.groupName(gid)) },
      // The size in pages. Its header is too narrow, so that of the address gives it room.
      addrsz: {
        header: 'ADDR SZ',
        width: 7,
        value: (shown) => `- ${String(Math.ceil(shown.memoryBytes / 4096)).padStart(5)}`,
      },
      s: { header: 'S', width: 1, isLeft: true, value: ({ state }) => STATES[state] },
      stat: { header: 'STAT', width: 4, isLeft: true, value: stat },
      tty: { header: 'TTY', width: 8, isLeft: true, value: (shown) => this.terminalOf(shown) },
      user: { header: 'USER', width: 8, isLeft: true, value: ({ uid }) => name(this.#accounts.userName(uid)) },
      wchan: { header: 'WCHAN', width: 6, isLeft: true, value: () => '-' },
    };
  }

  #times(): Readonly<Record<string, PsColumn>> {
    const started = (shown: ProcessFacts): Bytes =>
      formatTime(this.#ageS(shown) < DAY_S ? '%H:%M' : '%b%d', this.#startedS(shown));
    return {
      bsdtime: { header: 'TIME', width: 6, value: ({ cpuUs }) => minutesAndSeconds(cpuUs / 1_000_000) },
      etime: { header: 'ELAPSED', width: 11, value: (shown) => elapsed(this.#ageS(shown)) },
      etimes: { header: 'ELAPSED', width: 7, value: (shown) => Math.floor(this.#ageS(shown)) },
      lstart: {
        header: 'STARTED',
        width: 24,
        value: (shown) => formatTime('%a %b %e %H:%M:%S %Y', this.#startedS(shown)),
      },
      start: { header: 'STARTED', width: 8, value: (shown) => formatTime('%H:%M:%S', this.#startedS(shown)) },
      start_time: { header: 'START', width: 5, value: started },
      stime: { header: 'STIME', width: 5, value: started },
      time: { header: 'TIME', width: 8, value: ({ cpuUs }) => formatTime('%H:%M:%S', cpuUs / 1_000_000) },
    };
  }
}

function minutesAndSeconds(seconds: number): Bytes {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds) % 60).padStart(2, '0')}`;
}

/** `[[DD-]hh:]mm:ss` */
function elapsed(seconds: number): Bytes {
  if (seconds < 3600) return formatTime('%M:%S', seconds);
  const days = Math.floor(seconds / DAY_S);
  return `${days === 0 ? '' : `${String(days).padStart(2, '0')}-`}${formatTime('%H:%M:%S', seconds)}`;
}
