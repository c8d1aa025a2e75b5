// A terminal of the editor that is connected with a container. What it shows is a shell or a log. It uses VS Code's
// types only, so that unit tests can run it.
import type { Pseudoterminal, TerminalDimensions } from 'vscode';
import type { KubeApi } from '../../lab-cluster/clients/kubectl/kube-api.ts';
import { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { ContainerRef } from './container-ref.ts';
import type { SessionLab } from './pod-session.ts';
import { WindowCommandFilter } from '../../lab-cluster/base/text/window-commands.ts';

/** What a terminal needs to know of the cluster and its container. */
export interface TerminalContext {
  readonly lab: SessionLab & Pick<LabClient, 'nowMs' | 'state'>;
  readonly api: KubeApi;
  readonly container: ContainerRef;
  /** A shell gets the keys of bash. In a log, Ctrl+F still opens Find. */
  readonly hasShell?: boolean;
}

/** The side of the terminal that its content writes to. */
export interface Screen {
  /** Writes the output of a program as it is. */
  write(text: string): void;
  /** Writes a text of the extension between the output of programs, in lines of its own. */
  note(text: string): void;
  /** Says why nothing follows. Any key then closes the terminal. */
  end(reason: string): void;
  /** Closes the terminal at once. */
  close(): void;
}

export interface TerminalContent {
  type(data: string): void;
  resize?(size: TerminalDimensions): void;
  /** The user has closed the terminal. */
  stop(): void;
}

/** `startShell` or `startLog`. */
export type StartContent<Context = TerminalContext> = (context: Context, screen: Screen) => TerminalContent;

const pausedText = 'The cluster is paused. Output appears when time is resumed.';

export class PodTerminal<Context extends Omit<TerminalContext, 'container'> = TerminalContext>
  implements Pseudoterminal
{
  readonly #context: Context;
  readonly #start: StartContent<Context>;
  readonly #writes = new Emitter<string>();
  readonly #closes = new Emitter<void>();
  #content: TerminalContent | undefined;
  #hasEnded = false;

  readonly onDidWrite = this.#writes.event;
  readonly onDidClose = this.#closes.event;

  constructor(context: Context, start: StartContent<Context>) {
    this.#context = context;
    this.#start = start;
  }

  get hasShell(): boolean {
    return this.#context.hasShell === true;
  }

  open(dimensions: TerminalDimensions | undefined): void {
    const note = (text: string): void => this.#writes.fire(noticeLines(text));
    const filter = new WindowCommandFilter();
    if (this.#context.lab.state?.paused === true) note(pausedText);
    this.#content = this.#start(this.#context, {
      write: (text) => this.#writes.fire(filter.pass(text)),
      note,
      end: (reason) => {
        if (this.#hasEnded) return;
        this.#hasEnded = true;
        note(`${reason === '' ? '' : `${reason}\n`}Press any key to close the terminal.`);
      },
      close: () => this.#closes.fire(),
    });
    if (dimensions !== undefined) this.setDimensions(dimensions);
  }

  handleInput(data: string): void {
    if (this.#hasEnded) this.#closes.fire();
    else this.#content?.type(data);
  }

  setDimensions(dimensions: TerminalDimensions): void {
    this.#content?.resize?.(dimensions);
  }

  close(): void {
    this.#hasEnded = true;
    this.#content?.stop();
  }
}

/** Marks each line like the texts of VS Code's own tasks. Dimmed text would be hard to read in light themes. */
export function noticeLines(text: string): string {
  return `\r\x1b[0m${text
    .split('\n')
    .map((line) => `\x1b[7m * \x1b[0m ${line}\r\n`)
    .join('')}`;
}

/** Terminals need a carriage return to begin a line at the left. */
export function terminalLines(text: string): string {
  return text.replace(/\r?\n/g, '\r\n');
}
