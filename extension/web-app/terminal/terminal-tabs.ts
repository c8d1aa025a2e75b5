// The terminals of the extension as tabs below the picture. Each connects a screen to the extension's pseudoterminal.
import type * as api from 'vscode';
import { ShellTab } from '../../terminal/shell-tab.ts';
import { terminalProfile } from '../../window/registry.ts';
import type { Pane, Tab } from '../frame/pane.ts';
import type { Themes } from '../theme/themes.ts';
import { Disposable, EventEmitter } from '../values/api-values.ts';
import { Screen } from './screen.ts';
import { linksInRow } from './terminal-links.ts';

type PageTerminal = Pick<api.Terminal, 'name' | 'creationOptions' | 'show' | 'dispose'>;

const FOR_SCREEN_READERS = 'page.screenReader';

export class TerminalTabs {
  active: PageTerminal | undefined;
  readonly #pane: Pane;
  readonly #themes: Themes;
  readonly #memory: api.Memento;
  readonly #screens = new Map<PageTerminal, Screen>();
  readonly #linkProviders = new Set<api.TerminalLinkProvider>();
  readonly #activations = new EventEmitter<PageTerminal | undefined>();
  readonly #opens = new EventEmitter<PageTerminal>();
  readonly #closes = new EventEmitter<PageTerminal>();

  readonly onDidChangeActive = this.#activations.event;
  readonly onDidOpen = this.#opens.event;
  readonly onDidClose = this.#closes.event;

  constructor(pane: Pane, themes: Themes, memory: api.Memento) {
    this.#pane = pane;
    this.#themes = themes;
    this.#memory = memory;
    themes.onChange(() => this.#configure());
  }

  get all(): readonly PageTerminal[] {
    return [...this.#screens.keys()];
  }

  readonly registerLinkProvider = (provider: api.TerminalLinkProvider): Disposable => {
    this.#linkProviders.add(provider);
    return new Disposable(() => this.#linkProviders.delete(provider));
  };

  readonly create = (creationOptions: api.ExtensionTerminalOptions): PageTerminal => {
    const { name, pty, location } = creationOptions;
    // Unlike in VS Code, no shell here holds real files or ports, so the jobs of the playground may go on too.
    if (pty instanceof ShellTab) pty.keepsJobs = true;
    const screen = new Screen();
    const { terminal } = screen;
    for (const provider of this.#linkProviders)
      terminal.registerLinkProvider({
        provideLinks: (row, answer) => void linksInRow(terminal, row, provider).then(answer),
      });
    const dispose = (): void => {
      if (!this.#screens.delete(created)) return;
      subscriptions.dispose();
      pty.close();
      if (this.active === created) this.#activate(undefined);
      this.#pane.remove(tab);
      screen.dispose();
      this.#closes.fire(created);
    };
    const tab: Tab = {
      label: name === terminalProfile.title ? 'Terminal' : name,
      element: screen.element,
      close: dispose,
      focus: () => terminal.focus(),
      setVisible: (isVisible) => isVisible && this.#activate(created),
    };
    const created: PageTerminal = {
      name,
      creationOptions,
      dispose,
      show: (preserveFocus = false) => this.#screens.has(created) && this.#pane.show(tab, { preserveFocus }),
    };
    const subscriptions = Disposable.from(
      pty.onDidWrite((text) => terminal.write(text)),
      ...(pty.onDidClose === undefined ? [] : [pty.onDidClose(dispose)]),
      terminal.onData((text) => pty.handleInput?.(text)),
      terminal.onResize(({ cols, rows }) => pty.setDimensions?.({ columns: cols, rows })),
    );
    this.#screens.set(created, screen);
    this.#configure();
    this.#pane.add(tab);
    this.#pane.element.classList.add('has-had-terminal');
    screen.open();
    if (typeof location === 'object' && 'viewColumn' in location) created.show(location.preserveFocus);
    // As in VS Code, the caller has its terminal before the program starts.
    queueMicrotask(() => this.#screens.has(created) && pty.open({ columns: terminal.cols, rows: terminal.rows }));
    this.#opens.fire(created);
    return created;
  };

  /** Returns whether screen readers now get the output. That slows long outputs down. */
  toggleScreenReader(): boolean {
    const isOn = this.#memory.get(FOR_SCREEN_READERS) !== true;
    void this.#memory.update(FOR_SCREEN_READERS, isOn);
    this.#configure();
    return isOn;
  }

  #configure(): void {
    for (const screen of this.#screens.values()) {
      screen.paint(this.#themes);
      screen.terminal.options.screenReaderMode = this.#memory.get(FOR_SCREEN_READERS) === true;
    }
  }

  #activate(terminal: PageTerminal | undefined): void {
    this.active = terminal;
    this.#activations.fire(terminal);
  }
}
