// Terminals: those that the extension draws itself, and those of the computer, which here run no program.
import type * as api from 'vscode';
import { flags, joined, later, type Screen } from './screen.ts';
import type { Placement, Tab, Tabs } from './tabs.ts';
import { EventEmitter, TabInputTerminal } from './values.ts';

type Options = api.TerminalOptions | api.ExtensionTerminalOptions;

export class Terminal {
  readonly creationOptions: Options;
  readonly pty: api.Pseudoterminal | undefined;
  exitStatus: { readonly code?: number; readonly reason?: number | undefined } | undefined;
  processId = Promise.resolve(100);
  shellIntegration: { executeCommand(line: string): void } | undefined;
  tab: Tab | undefined;
  /** Everything that was written, with its control sequences. */
  raw = '';
  readonly #screen: Screen;
  readonly #onClose: () => void;
  #readUntil = 0;

  constructor(screen: Screen, options: Options, onClose: () => void) {
    this.#screen = screen;
    this.creationOptions = options;
    this.#onClose = onClose;
    this.pty = 'pty' in options ? options.pty : undefined;
    this.pty?.onDidWrite((text) => (this.raw += text));
    this.pty?.onDidClose?.(() => this.end());
  }

  get name(): string {
    return this.creationOptions.name ?? '';
  }

  /** The lines that have appeared or changed since the last call. */
  takeLines(): readonly string[] {
    if (this.#readUntil === this.raw.length) return [];
    const start = this.raw.lastIndexOf('\n', this.#readUntil - 1) + 1;
    const lines = this.raw
      .slice(this.#readUntil === 0 ? 0 : start)
      .split('\n')
      .map(drawnLine);
    this.#readUntil = this.raw.length;
    return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
  }

  show(preserveFocus = false): void {
    void later(() =>
      this.#screen.show(`terminal ${this.name} comes to the front${flags({ 'without focus': preserveFocus })}`),
    );
  }

  sendText(text: string): void {
    this.#screen.show(`terminal ${this.name} gets the text: ${text}`);
  }

  /** `reason`: a value of `TerminalExitReason`. */
  dispose(reason?: number): void {
    if (this.exitStatus === undefined) this.pty?.close();
    this.end(reason);
  }

  end(reason?: number): void {
    if (this.exitStatus !== undefined) return;
    this.exitStatus = { reason };
    this.#onClose();
  }
}

/** Applies the sequences that move the cursor in a line or erase its end, and drops the others. */
function drawnLine(raw: string): string {
  const cells: string[] = [];
  let column = 0;
  for (const [token = '', number, letter] of raw.matchAll(/\x1b\[\??([\d;]*)([A-Za-z])|[^]/gu)) {
    const count = Number(number || 1);
    if (token === '\r') column = 0;
    else if (token === '\b' || letter === 'D') column = Math.max(0, column - count);
    else if (letter === 'C') column += count;
    else if (letter === 'K' || letter === 'J') cells.length = column;
    else if (letter === undefined) cells[column++] = token;
  }
  return cells.join('').trimEnd();
}

export class Terminals {
  /** Also the closed ones. */
  readonly all: Terminal[] = [];
  active: Terminal | undefined;
  /** As after Cancel in VS Code's question about trust: a new terminal closes, and its pseudoterminal hears nothing. */
  isRefusing = false;
  readonly activations = new EventEmitter<Terminal | undefined>();
  readonly opened = new EventEmitter<Terminal>();
  readonly closed = new EventEmitter<Terminal>();
  readonly integrations = new EventEmitter<Pick<Terminal, 'shellIntegration'> & { readonly terminal: Terminal }>();
  readonly executions = new EventEmitter<{ readonly terminal: Terminal; readonly execution: object }>();
  readonly #profiles = new Map<string, { provideTerminalProfile(): api.TerminalProfile }>();
  readonly #screen: Screen;
  readonly #tabs: Tabs;

  constructor(screen: Screen, tabs: Tabs) {
    this.#screen = screen;
    this.#tabs = tabs;
  }

  get open(): readonly Terminal[] {
    return this.all.filter(({ exitStatus }) => exitStatus === undefined);
  }

  activate(terminal: Terminal): void {
    this.active = terminal;
    this.activations.fire(terminal);
  }

  /** As the `+` menu of the terminals does. */
  openProfile(id: string): void {
    const profile = this.#profiles.get(id)?.provideTerminalProfile();
    if (profile !== undefined) this.window.createTerminal(profile.options);
  }

  /** Reports that a line has run in a shell with integration. */
  execute(terminal: Terminal, line: string, output: string): void {
    async function* read(): AsyncGenerator<string> {
      yield* await Promise.resolve([output.slice(0, 3), output.slice(3)]);
    }
    this.executions.fire({ terminal, execution: { commandLine: { value: line }, read } });
  }

  readonly window = {
    createTerminal: (options: Options): Terminal => {
      const terminal: Terminal = new Terminal(this.#screen, options, () => {
        void later(() => {
          this.#screen.show(`terminal ${terminal.name} closes`);
          if (terminal.tab !== undefined) this.#tabs.close(terminal.tab);
          this.closed.fire(terminal);
        });
      });
      this.all.push(terminal);
      void later(() => this.#start(terminal));
      return terminal;
    },
    registerTerminalProfileProvider: (id: string, provider: { provideTerminalProfile(): api.TerminalProfile }) =>
      this.#screen.register(this.#profiles, id, provider),
  };

  #start(terminal: Terminal): void {
    const options = terminal.creationOptions;
    const placement = typeof options.location === 'object' ? (options.location as Placement) : undefined;
    if (placement !== undefined) {
      const input = new TabInputTerminal();
      const tab = { label: terminal.name, input, isPreview: false, onClose: () => terminal.dispose() };
      terminal.tab = this.#tabs.open(input, placement, (group) => ({ ...tab, group }));
    }
    const place = terminal.tab === undefined ? 'the panel' : `column ${terminal.tab.group.viewColumn}`;
    const traits = flags({ transient: options.isTransient, 'without focus': placement?.preserveFocus });
    const shell =
      'pty' in options
        ? []
        : [options.message ?? '', ...Object.entries(options.env ?? {}).map((entry) => entry.join('='))];
    this.#screen.show(
      `terminal in ${place}: ${joined(terminal.name, (options.iconPath as api.ThemeIcon | undefined)?.id)}${traits}`,
      ...shell,
    );
    this.opened.fire(terminal);
    if (this.isRefusing) terminal.end();
    else terminal.pty?.open({ columns: 200, rows: 40 });
  }
}
