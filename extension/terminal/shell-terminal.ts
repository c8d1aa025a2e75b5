// A terminal of the editor that shows a shell of the simulated computer. The shell runs in the cluster's worker. When
// that is replaced, the terminal gets a new shell. A shell can go on without a tab.
import type { TerminalDimensions } from 'vscode';
import type { FolderName, TerminalChange } from '../../lab-cluster/index.ts';
import { latestOutput, LEAVE_ALTERNATE_SCREEN, screenAfter } from '../../lab-cluster/base/text/alternate-screen.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { noticeLines } from '../pods/pod-terminal.ts';
import { WindowCommandFilter } from '../../lab-cluster/base/text/window-commands.ts';
import { ShellTab } from './shell-tab.ts';

export interface ShellContext {
  readonly number: number;
  readonly folder: FolderName | undefined;
  readonly lab: Pick<LabClient, 'call' | 'isRunning'>;
  readonly ensureCluster: () => Promise<boolean>;
  readonly history: () => readonly string[];
  readonly editor: 'tab' | 'terminal';
  /** Whether its folder has no other terminal. Only then can the user get a closed tab back. */
  readonly isAlone: () => boolean;
  /** Called when a tab has opened, or has left the shell behind. */
  readonly onTab: () => void;
  readonly onType: () => void;
  readonly onClose: () => void;
}

interface Typed {
  readonly text: string;
  readonly isScript?: boolean;
}

const NO_CLUSTER = 'No cluster is running. Press Enter to start one.';
/** The bell, and the questions that a terminal answers by typing. */
const NOT_REPEATED = /\x07|\x1b\[[?>]?\d*[cn]/g;

export class ShellTerminal {
  readonly #context: ShellContext;
  readonly #filter = new WindowCommandFilter();
  #state: 'new' | 'starting' | 'connected' | 'stopped' | 'closed' = 'new';
  #size = { columns: 80, rows: 24 };
  /** What was typed before the shell started. */
  readonly #early: Typed[] = [];
  #tab: ShellTab | undefined;
  /** A new tab begins with it. */
  #output = '';

  constructor(context: ShellContext) {
    this.#context = context;
  }

  get tab(): ShellTab | undefined {
    return this.#tab;
  }

  createTab(): ShellTab {
    const tab: ShellTab = new ShellTab({
      open: (dimensions) => this.#openTab(tab, dimensions),
      close: () => this.#loseTab(tab),
      handleInput: (text) => this.#handleInput(text),
      setDimensions: (dimensions) => this.#resize(dimensions),
    });
    tab.keepsJobs = this.#context.folder?.isLesson === true;
    return (this.#tab = tab);
  }

  /** Shows plain text, which the shell never sees. */
  print(text: string): void {
    this.#write(`${text.replaceAll('\n', '\r\n')}\r\n`);
  }

  /** Types the lines of a script, one after the other. */
  run(script: string): void {
    this.#type({ text: script, isScript: true });
    if (this.#state === 'stopped') void this.#start();
  }

  /** Like `run`, but returns false and types nothing if the shell is busy. Only the worker knows that. */
  async runIfIdle(script: string): Promise<boolean> {
    const { lab, number, onType } = this.#context;
    if (this.#state === 'closed' || this.#early.length > 0) return false;
    if (this.#state !== 'connected') {
      this.run(script);
      return true;
    }
    const { isTaken } = await lab.call('runIfIdle', { terminal: number, script });
    if (isTaken) onType();
    return isTaken;
  }

  /** Ends the shell. */
  close(): void {
    const { lab, number, onClose } = this.#context;
    if (this.#state === 'closed') return;
    if (this.#state === 'connected') ignoreFailure(lab.call('closeTerminal', { terminal: number }));
    this.#state = 'closed';
    this.#tab?.close();
    onClose();
  }

  show(change: Extract<TerminalChange, { readonly type: 'output' | 'exit' }>): void {
    if (change.type === 'output') return this.#write(this.#filter.pass(change.text));
    this.#tab?.exits.fire();
    this.close();
  }

  /** Call this when the worker has ended. */
  loseShell(): void {
    if (this.#state !== 'connected') return;
    this.#state = 'stopped';
    if (this.#tab === undefined) return this.close();
    if (this.#hasEditor) this.#write(LEAVE_ALTERNATE_SCREEN);
    this.#write(`\r\n${noticeLines('This cluster has stopped. If no other one starts, press Enter.')}`);
  }

  /** Call this when a cluster has started. */
  regainShell(): void {
    if (this.#state === 'stopped') void this.#start();
  }

  get #hasEditor(): boolean {
    return screenAfter(this.#output) === 'alternate';
  }

  #openTab(tab: ShellTab, dimensions: TerminalDimensions = this.#size): void {
    if (this.#output !== '') tab.writes.fire(this.#output.replace(NOT_REPEATED, ''));
    // An editor draws all its rows again when the size changes.
    if (this.#hasEditor) this.#resize({ columns: dimensions.columns + 1, rows: dimensions.rows });
    this.#resize(dimensions);
    if (this.#state === 'new') void this.#start();
    this.#context.onTab();
  }

  #loseTab({ keepsJobs }: ShellTab): void {
    this.#tab = undefined;
    const { lab, number, isAlone, onTab } = this.#context;
    if (this.#state !== 'connected' || !isAlone()) return this.close();
    if (!keepsJobs) ignoreFailure(lab.call('closeTerminal', { terminal: number, onlyJobs: true }));
    onTab();
  }

  #handleInput(text: string): void {
    if (this.#state !== 'stopped') this.#type({ text });
    else if (text.includes('\r')) void this.#start();
  }

  #resize({ columns, rows }: TerminalDimensions): void {
    if (columns < 1 || rows < 1) return;
    this.#size = { columns, rows };
    const { lab, number } = this.#context;
    if (this.#state === 'connected') ignoreFailure(lab.call('resizeTerminal', { terminal: number, columns, rows }));
  }

  async #start(): Promise<void> {
    const { lab, number, folder, ensureCluster, history, editor } = this.#context;
    this.#state = 'starting';
    if (!lab.isRunning) this.#write(noticeLines('The cluster is starting…'));
    const isRunning = await ensureCluster();
    if (this.#state !== 'starting') return;
    this.#state = isRunning ? 'connected' : 'stopped';
    if (!isRunning) return this.#write(noticeLines(NO_CLUSTER));
    const opened = lab.call('openTerminal', {
      terminal: number,
      ...this.#size,
      history: history(),
      ...(folder && { folder }),
      ...(editor === 'terminal' && { editor }),
    });
    for (const typed of this.#early.splice(0)) this.#type(typed);
    await opened.catch((error: unknown) => {
      if (this.#state !== 'connected') return;
      this.#state = 'stopped';
      this.#write(noticeLines(textOf(error)));
    });
  }

  #write(text: string): void {
    this.#output = latestOutput(this.#output + text);
    if (this.#tab?.hasOpened === true) this.#tab.writes.fire(text);
  }

  #type(typed: Typed): void {
    const { lab, number, onType } = this.#context;
    onType();
    if (this.#state === 'connected') ignoreFailure(lab.call('typeInTerminal', { terminal: number, ...typed }));
    else this.#early.push(typed);
  }
}

/** A call fails only if the worker has ended, and `loseShell` reports that. */
export function ignoreFailure(call: Promise<unknown>): void {
  call.catch(() => undefined);
}
