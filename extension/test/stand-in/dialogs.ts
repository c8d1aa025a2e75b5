// Messages, quick picks, input boxes, file dialogs, progress and the status bar. A question takes the next scripted
// answer.
import type * as api from 'vscode';
import { flags, joined, later, type Screen } from './screen.ts';
import { EventEmitter, ProgressLocation, Uri } from './values.ts';

const MAX_LISTED_ITEMS = 14;

type Item = string | api.QuickPickItem;
type StatusItem = Partial<api.StatusBarItem> & { isVisible: boolean };

export class Dialogs {
  /** Without an answer, the user presses Escape. */
  readonly answers: string[] = [];
  readonly #screen: Screen;
  readonly #messages: { readonly buttons: readonly string[]; readonly close: (button: string | undefined) => void }[] =
    [];
  readonly #statusItems = new Set<StatusItem>();
  /** The items of the last quick pick with each title. */
  readonly #lists = new Map<string, string>();
  #cancel: (() => void) | undefined;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  /** Clicks a button of the newest message that has it. */
  click(button: string): void {
    const index = this.#messages.findLastIndex(({ buttons }) => buttons.includes(button));
    if (index < 0) throw new Error(`No message has the button ${button}`);
    this.#messages.splice(index, 1)[0]?.close(button);
  }

  dismissAll(): void {
    for (const { close } of this.#messages.splice(0)) close(undefined);
  }

  cancelProgress(): void {
    if (this.#cancel === undefined) throw new Error('No progress can be cancelled');
    this.#cancel();
  }

  get statusBar(): readonly string[] {
    return [...this.#statusItems]
      .filter(({ isVisible }) => isVisible)
      .sort((a, b) => (b.priority ?? 0) - (a.priority ?? 0))
      .map(({ name, text, tooltip, command }) => joined(name, text, tooltip, command));
  }

  readonly window = {
    showInformationMessage: (text: string, ...rest: (string | api.MessageOptions)[]) =>
      this.#message('information', text, rest),
    showWarningMessage: (text: string, ...rest: (string | api.MessageOptions)[]) =>
      this.#message('warning', text, rest),
    showErrorMessage: (text: string, ...rest: (string | api.MessageOptions)[]) => this.#message('error', text, rest),
    setStatusBarMessage: (text: string, ms: number) => {
      this.#screen.show(`status for ${ms / 1000} s: ${text}`);
      return { dispose: () => undefined };
    },
    showQuickPick: (items: readonly Item[], options: api.QuickPickOptions) => later(() => this.#pick(items, options)),
    createQuickPick: () => this.#createQuickPick(),
    showInputBox: (options: api.InputBoxOptions) => later(() => this.#input(options)),
    showSaveDialog: (options: api.SaveDialogOptions) => later(() => this.#file('save', options)),
    showOpenDialog: (options: api.OpenDialogOptions) =>
      later(() => this.#file('open', options)).then((uri) => uri && [uri]),
    withProgress: this.#withProgress.bind(this),
    createStatusBarItem: (id: string, _alignment: number, priority: number) => {
      const item: StatusItem = {
        priority,
        isVisible: false,
        show: () => void (item.isVisible = true),
        hide: () => void (item.isVisible = false),
        dispose: () => tracked.dispose(),
      };
      const tracked = this.#screen.track(id, () => this.#statusItems.delete(item));
      this.#statusItems.add(item);
      return item;
    },
    createOutputChannel: (name: string) => {
      const tracked = this.#screen.track(`output ${name}`);
      return {
        appendLine: (line: string) => this.#screen.show(`output: ${line}`),
        show: (preserveFocus: boolean) =>
          this.#screen.show(`the output ${name} appears${flags({ 'without focus': preserveFocus })}`),
        dispose: () => tracked.dispose(),
      };
    },
  };

  #take(): string | undefined {
    const answer = this.answers.shift();
    this.#screen.show(answer === undefined ? '← Escape' : `← ${JSON.stringify(answer)}`);
    return answer;
  }

  #message(
    severity: string,
    text: string,
    rest: readonly (string | api.MessageOptions)[],
  ): Promise<string | undefined> {
    const buttons = rest.filter((each) => typeof each === 'string');
    const { modal = false, detail = '' } = rest.find((each) => typeof each !== 'string') ?? {};
    const line = `${text}${buttons.map((button) => ` [${button}]`).join('')}`;
    if (modal) this.#screen.show(`dialog: ${line}`, detail);
    else this.#screen.show(`${severity}: ${line}`);
    return modal ? later(() => this.#take()) : new Promise((close) => this.#messages.push({ buttons, close }));
  }

  #list(items: readonly Item[], { title, placeHolder, matchOnDescription, matchOnDetail }: api.QuickPickOptions): void {
    const searches = flags({ 'searches descriptions': matchOnDescription, 'searches details': matchOnDetail });
    const more = items.length > MAX_LISTED_ITEMS ? [`and ${items.length - MAX_LISTED_ITEMS} more`] : [];
    const list = [...items.slice(0, MAX_LISTED_ITEMS).map((item) => itemText(item).trimEnd()), ...more].join('\n');
    const head = `pick: ${joined(title, placeHolder)}${searches}`;
    if (this.#lists.get(head) === list) this.#screen.show(`${head}, as before`);
    else this.#screen.show(head, list);
    this.#lists.set(head, list);
  }

  #pick(items: readonly Item[], options: api.QuickPickOptions): Item | undefined {
    this.#list(items, options);
    const answer = this.#take();
    if (answer === undefined) return undefined;
    const found = itemFor(items, answer);
    if (found === undefined) this.answers.push(`no item has ${answer}`);
    return found;
  }

  #createQuickPick(): object {
    const [accepted, hidden] = [new EventEmitter<void>(), new EventEmitter<void>()];
    const typed = new EventEmitter<string>();
    const tracked = this.#screen.track('quick pick');
    const pick = {
      items: [] as readonly Item[],
      selectedItems: [] as readonly Item[],
      title: '',
      placeholder: '',
      value: '',
      busy: false,
      onDidChangeValue: typed.event,
      onDidAccept: accepted.event,
      onDidHide: hidden.event,
      hide: () => hidden.fire(),
      dispose: () => tracked.dispose(),
      show: () =>
        void later(async () => {
          this.#list(pick.items, { title: pick.title, placeHolder: pick.placeholder });
          const answer = this.#take();
          if (answer === undefined) return hidden.fire();
          pick.value = answer;
          typed.fire(answer);
          while (pick.busy) await new Promise((resolve) => setTimeout(resolve, 50));
          pick.selectedItems = [itemFor(pick.items, answer) ?? []].flat();
          accepted.fire();
        }),
    };
    return pick;
  }

  async #input({
    title,
    prompt,
    value,
    validateInput,
    ignoreFocusOut,
  }: api.InputBoxOptions): Promise<string | undefined> {
    this.#screen.show(
      `input: ${joined(title, prompt, value && `with "${value}"`)}${flags({ 'stays open': ignoreFocusOut })}`,
    );
    for (;;) {
      const answer = this.#take();
      const problem = answer === undefined ? undefined : await validateInput?.(answer);
      if (!problem) return answer;
      this.#screen.show(`rejected: ${typeof problem === 'string' ? problem : problem.message}`);
    }
  }

  #file(verb: string, { title, defaultUri, filters }: api.SaveDialogOptions): Uri | undefined {
    this.#screen.show(`${verb} dialog: ${joined(title, defaultUri?.fsPath, JSON.stringify(filters))}`);
    const answer = this.#take();
    return answer === undefined ? undefined : Uri.file(answer);
  }

  async #withProgress<T>(
    { location, title, cancellable }: api.ProgressOptions,
    work: (progress: api.Progress<{ message: string }>, token: api.CancellationToken) => Thenable<T>,
  ): Promise<T> {
    this.#screen.show(
      `progress: ${title}${flags({ notification: location === ProgressLocation.Notification, cancellable })}`,
    );
    const cancelled = new EventEmitter<void>();
    const token = { isCancellationRequested: false, onCancellationRequested: cancelled.event };
    if (cancellable === true)
      this.#cancel = () => {
        token.isCancellationRequested = true;
        cancelled.fire();
      };
    let shown = '';
    const report = ({ message }: { message: string }): void => {
      if (message !== shown) this.#screen.show(`progress: ${title}: ${(shown = message)}`);
    };
    try {
      return await work({ report }, token);
    } finally {
      if (cancellable === true) this.#cancel = undefined;
    }
  }
}

function itemText(item: Item): string {
  return typeof item === 'string' ? item : joined(item.label, item.description, item.detail);
}

/** The item with this label, else the first one whose line contains the text. */
function itemFor(items: readonly Item[], text: string): Item | undefined {
  return (
    items.find((item) => (typeof item === 'string' ? item : item.label) === text) ??
    items.find((item) => itemText(item).includes(text))
  );
}
