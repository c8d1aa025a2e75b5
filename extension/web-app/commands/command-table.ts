// The commands and context keys of the page, and the choice of commands that a menu or the list on F1 offers now. It
// draws nothing.
import { type Command, moreActions } from '../../commands/command.ts';
import { Disposable, EventEmitter } from '../values/api-values.ts';
import { holds } from './when-clause.ts';
import { menusOf } from '../../commands/palette/row-menus.ts';

export type Keys = Readonly<Record<string, unknown>>;
type Described = Omit<Command, 'run'>;
type Handler = (...args: never[]) => unknown;

export interface Choice {
  readonly label: string;
  /** A line separates the groups of a menu. */
  readonly group?: string;
  readonly isRare?: boolean;
  run(): unknown;
}

export interface PaletteItem {
  readonly id: string;
  readonly label: string;
  readonly description: string;
  readonly keywords?: string;
}

export class CommandTable {
  /** The commands that only the page has. */
  readonly own: PaletteItem[] = [];
  readonly #described: readonly Described[];
  readonly #handlers = new Map<string, Handler>();
  readonly #keys = new Map<string, unknown>(['isWeb', 'isWorkspaceTrusted', 'kubelab.page'].map((key) => [key, true]));
  readonly #changes = new EventEmitter<void>();

  readonly onKeys = this.#changes.event;

  constructor(described: readonly Described[]) {
    this.#described = described;
    this.register('setContext', (key: string, value: unknown) => {
      this.#keys.set(key, value);
      this.#changes.fire();
    });
  }

  readonly register = (id: string, handler: Handler): Disposable => {
    if (this.#handlers.has(id)) throw new Error(`The command ${id} already exists.`);
    this.#handlers.set(id, handler);
    return new Disposable(() => this.#handlers.delete(id));
  };

  readonly execute = async <Result>(id: string, ...args: unknown[]): Promise<Result> => {
    const handler = this.#handlers.get(id);
    if (handler === undefined) throw new Error(`The page has no command ${id}.`);
    return (await handler(...(args as never[]))) as Result;
  };

  /** Adds a command that only the page has. */
  offer(id: string, label: string, handler: () => unknown): void {
    this.own.push({ id, label, description: '' });
    this.register(id, handler);
  }

  holds(clause: string | undefined, keys: Keys = {}): boolean {
    return holds(clause, (key) => keys[key] ?? this.#keys.get(key));
  }

  palette(keys: Keys): readonly PaletteItem[] {
    return this.#enabled(keys).flatMap(({ id, title, palette, picker, keywords = '' }) =>
      palette !== false && this.holds(palette, keys)
        ? [{ id, label: title, description: picker?.hint ?? '', keywords }]
        : [],
    );
  }

  /** The buttons that VS Code shows beside a row or a title come first, and the commands of its submenu last. */
  menu(name: string, keys: Keys, ...args: unknown[]): readonly Choice[] {
    const choices = this.#enabled(keys).flatMap((command) => {
      const { id, title } = command;
      const place = menusOf(command).findLast(({ menu, when }) => menu === name && this.holds(when, keys));
      const [group = '', order = '0'] = (place?.group ?? '').replace(/^(navigation|inline)/, '0').split('@');
      return place === undefined
        ? []
        : [{ label: title, group, order: Number(order), run: () => this.execute(id, ...args) }];
    });
    choices.sort((a, b) => (a.group === b.group ? a.order - b.order : a.group < b.group ? -1 : 1));
    const more = name === 'view/item/context' ? this.menu(moreActions.id, keys, ...args) : [];
    return [...choices, ...more.map((choice) => ({ ...choice, isRare: true }))];
  }

  #enabled(keys: Keys): readonly Described[] {
    const isExam = this.holds('kubelab.exam == exam');
    return this.#described.filter(
      ({ id, enablement, isForExams }) =>
        this.#handlers.has(id) && this.holds(enablement, keys) && (!isExam || isForExams),
    );
  }
}
