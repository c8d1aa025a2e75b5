// Gives each task of a mock exam a computer of its own. The editor's terminals show the shells of the current task, and
// the others wait.
import { latestOutput, screenAfter } from '../base/text/alternate-screen.ts';
import type { LiveComputer } from '../features/computer/live-computer.ts';
import { copyUserFiles, writeUserFiles } from '../features/computer/user-files.ts';
import { START_RECORD } from '../features/exam/grading/start-record.ts';
import type { Desk } from '../features/exam/desk.ts';
import type { TerminalChange, TerminalOptions } from '../index.ts';
import type { Lab } from './lab.ts';
import { TerminalFeed } from './terminal-feed.ts';

interface Seat {
  readonly desk: Desk;
  readonly computer: LiveComputer;
  /** The latest output of each terminal, which draws it again at the candidate's return. */
  readonly screens: Map<number, string>;
}

type Size = Pick<TerminalOptions, 'columns' | 'rows'>;

const RESET_SCREEN = '\x1bc';
const MAX_HISTORY = 500;
/** The real exams have no such programs. */
const REMOVED_PROGRAMS = ['/usr/local/bin/kubelab', '/usr/bin/code'];

export class ExamTerminals {
  readonly #lab: Lab;
  readonly #seats = new Map<Desk, Seat>();
  /** The terminals that the editor has open. */
  readonly #sizes = new Map<number, Size>();
  #seat: Seat | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  /** `prompt`: the word that names the task in its shells. */
  enter(desk: Desk, prompt: string): void {
    const seat = this.#seats.get(desk) ?? this.#createSeat(desk, prompt);
    const { computer, screens } = seat;
    const open = (terminal: number, { columns, rows }: Size): void => {
      this.#sizes.set(terminal, { columns, rows });
      computer.open(terminal, { columns, rows, history: desk.history, editor: 'terminal' });
    };
    this.#seat = seat;
    for (const terminal of screens.keys()) if (!this.#sizes.has(terminal)) computer.close(terminal);
    for (const [terminal, size] of this.#sizes) {
      const [screen = '', known] = [screens.get(terminal), computer.terminal(terminal)];
      this.#lab.post({ event: 'terminal', terminal, change: { type: 'output', text: RESET_SCREEN + screen } });
      if (known === undefined) open(terminal, size);
      // An editor draws only the rows that change, and the kept output may lack the others. A change of the size makes
      // it draw all.
      if (screenAfter(screen) === 'alternate') known?.resize(size.columns + 1, size.rows);
      known?.resize(size.columns, size.rows);
    }
    this.#lab.feature(TerminalFeed).useOnly({ computer, open });
  }

  /** The programs of the current task stop running, so that they cannot reach the cluster of another one. */
  leave(): void {
    for (const terminal of this.#sizes.keys()) {
      const { columns, rows } = this.#seat?.computer.terminal(terminal) ?? {};
      if (columns !== undefined && rows !== undefined) this.#sizes.set(terminal, { columns, rows });
    }
    this.#seat = undefined;
    this.#lab.feature(TerminalFeed).useOnly({ computer: undefined, open: () => {} });
  }

  /** The terminals of the editor end with the exam. */
  close(): void {
    for (const terminal of this.#sizes.keys())
      this.#lab.post({ event: 'terminal', terminal, change: { type: 'exit' } });
    this.#lab.feature(TerminalFeed).useOnly(undefined);
  }

  copyToDesk(): void {
    if (this.#seat === undefined) return;
    const { desk, computer } = this.#seat;
    // The grader trusts this record, so the candidate's changes to it are dropped.
    const record = desk.files[START_RECORD];
    desk.files = { ...copyUserFiles(computer.computer.files), ...(record && { [START_RECORD]: record }) };
  }

  #createSeat(desk: Desk, prompt: string): Seat {
    const screens = new Map<number, string>();
    const note = (terminal: number, change: TerminalChange): void => {
      if (change.type === 'output') screens.set(terminal, latestOutput((screens.get(terminal) ?? '') + change.text));
      else if (change.type === 'line') desk.history = [...desk.history, ...change.line.split('\n')].slice(-MAX_HISTORY);
      else if (change.type === 'exit') for (const known of [screens, this.#sizes]) known.delete(terminal);
    };
    const live = this.#lab.feature(TerminalFeed).createComputer({ note, mayDownload: false });
    const { computer } = live;
    computer.writeText(
      '/root/.bashrc',
      `alias k=kubectl\nalias ll='ls -l'\nPS1='\\[\\e[1m\\]${prompt}\\[\\e[0m\\] \\w $ '\n`,
    );
    writeUserFiles(computer.files, desk.files);
    for (const path of REMOVED_PROGRAMS) computer.files.remove(path);
    const seat = { desk, computer: live, screens };
    this.#seats.set(desk, seat);
    return seat;
  }
}
