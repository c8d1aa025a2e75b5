// A terminal of the editor that shows a shell of the simulated computer. The shell runs in the cluster's worker. When that is replaced,
// the terminal gets a new shell.
import type { Pseudoterminal, TerminalDimensions } from 'vscode';
import type { FolderName, TerminalChange } from '../../lab-cluster/index.ts';
import { LEAVE_ALTERNATE_SCREEN, screenAfter } from '../../lab-cluster/base/text/alternate-screen.ts';
import { Emitter } from '../lab/emitter.ts';
import { textOf } from '../lab/errors.ts';
import type { LabClient } from '../lab/lab-client.ts';
import { noticeLines } from '../pods/pod-terminal.ts';
import { WindowCommandFilter } from '../../lab-cluster/base/text/window-commands.ts';

export interface ShellContext {
  readonly number: number;
  readonly folder: FolderName | undefined;
  readonly lab: Pick<LabClient, 'call' | 'isRunning'>;
  readonly ensureCluster: () => Promise<boolean>;
  readonly history: () => readonly string[];
  readonly editor: 'tab' | 'terminal';
  /** Called when `hasEditor` changes. */
  readonly onScreen: () => void;
  readonly onClose: () => void;
}

interface Typed {
  readonly text: string;
  readonly isScript?: boolean;
}

const NO_CLUSTER = 'No cluster is running. Press Enter to start one.';

export class ShellTerminal implements Pseudoterminal {
  readonly #context: ShellContext;
  readonly #writes = new Emitter<string>();
  readonly #closes = new Emitter<void>();
  readonly #filter = new WindowCommandFilter();
  #state: 'new' | 'starting' | 'connected' | 'stopped' | 'closed' = 'new';
  #size = { columns: 80, rows: 24 };
  #screen: 'normal' | 'alternate' = 'normal';
  /** What was typed before the shell started. */
  readonly #early: Typed[] = [];

  readonly onDidWrite = this.#writes.event;
  readonly onDidClose = this.#closes.event;

  constructor(context: ShellContext) {
    this.#context = context;
  }

  get hasEditor(): boolean {
    return this.#screen === 'alternate';
  }

  open(dimensions: TerminalDimensions | undefined): void {
    if (dimensions !== undefined) this.setDimensions(dimensions);
    void this.#start();
  }

  handleInput(text: string): void {
    if (this.#state !== 'stopped') this.#type({ text });
    else if (text.includes('\r')) void this.#start();
  }

  /** Types the lines of a script, one after the other. */
  run(script: string): void {
    this.#type({ text: script, isScript: true });
    if (this.#state === 'stopped') void this.#start();
  }

  setDimensions({ columns, rows }: TerminalDimensions): void {
    if (columns < 1 || rows < 1) return;
    this.#size = { columns, rows };
    const { lab, number } = this.#context;
    if (this.#state === 'connected') ignoreFailure(lab.call('resizeTerminal', { terminal: number, columns, rows }));
  }

  close(): void {
    const { lab, number, onClose } = this.#context;
    if (this.#state === 'connected') ignoreFailure(lab.call('closeTerminal', { terminal: number }));
    this.#state = 'closed';
    this.#followScreen('normal');
    onClose();
  }

  show(change: Extract<TerminalChange, { readonly type: 'output' | 'exit' }>): void {
    if (change.type === 'output') return this.#write(this.#filter.pass(change.text));
    this.#closes.fire();
    this.close();
  }

  /** Call this when the worker has ended. */
  loseShell(): void {
    if (this.#state !== 'connected') return;
    this.#state = 'stopped';
    if (this.hasEditor) this.#write(LEAVE_ALTERNATE_SCREEN);
    this.#writes.fire(`\r\n${noticeLines('The terminal continues in the next cluster. Enter starts one if needed.')}`);
  }

  /** Call this when a cluster has started. */
  regainShell(): void {
    if (this.#state === 'stopped') void this.#start();
  }

  async #start(): Promise<void> {
    const { lab, number, folder, ensureCluster, history, editor } = this.#context;
    this.#state = 'starting';
    if (!lab.isRunning) this.#writes.fire(noticeLines('The cluster is starting…'));
    const isRunning = await ensureCluster();
    if (this.#state !== 'starting') return;
    this.#state = isRunning ? 'connected' : 'stopped';
    if (!isRunning) return this.#writes.fire(noticeLines(NO_CLUSTER));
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
      this.#writes.fire(noticeLines(textOf(error)));
    });
  }

  #write(text: string): void {
    this.#writes.fire(text);
    this.#followScreen(screenAfter(text) ?? this.#screen);
  }

  #followScreen(screen: 'normal' | 'alternate'): void {
    if (screen === this.#screen) return;
    this.#screen = screen;
    this.#context.onScreen();
  }

  #type(typed: Typed): void {
    const { lab, number } = this.#context;
    if (this.#state === 'connected') ignoreFailure(lab.call('typeInTerminal', { terminal: number, ...typed }));
    else this.#early.push(typed);
  }
}

/** A call fails only if the worker has ended, and `loseShell` reports that. */
export function ignoreFailure(call: Promise<unknown>): void {
  call.catch(() => undefined);
}
