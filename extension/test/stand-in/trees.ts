// Tree views. Like VS Code, each keeps the rows that it has read, and reads a row again only when its provider reports
// a change.
import type * as api from 'vscode';
import { joined, later, type Screen } from './screen.ts';
import { Disposable, EventEmitter, TreeItemCollapsibleState } from './values.ts';

export interface Row {
  readonly element: unknown;
  item: api.TreeItem;
  /** Undefined while the row is closed. */
  children: readonly Row[] | undefined;
}

export class Tree {
  title = 'View';
  description: string | undefined;
  message: string | undefined;
  visible = false;
  selection: readonly unknown[] = [];
  readonly provider: api.TreeDataProvider<unknown>;
  readonly #visibility = new EventEmitter<{ readonly visible: boolean }>();
  readonly #expansions = new EventEmitter<{ readonly element: unknown }>();
  readonly #collapses = new EventEmitter<{ readonly element: unknown }>();
  readonly #selections = new EventEmitter<{ readonly selection: readonly unknown[] }>();
  readonly #root: Row = {
    element: undefined,
    item: { collapsibleState: TreeItemCollapsibleState.Expanded },
    children: undefined,
  };
  /** The ids of the rows that the user has opened or closed. */
  readonly #isOpen = new Map<string | undefined, boolean>();
  readonly #screen: Screen;
  #reading = Promise.resolve();
  #isStale = true;
  dispose = (): void => undefined;

  readonly onDidChangeVisibility = this.#visibility.event;
  readonly onDidExpandElement = this.#expansions.event;
  readonly onDidCollapseElement = this.#collapses.event;
  readonly onDidChangeSelection = this.#selections.event;

  constructor(screen: Screen, provider: api.TreeDataProvider<unknown>) {
    this.#screen = screen;
    this.provider = provider;
    provider.onDidChangeTreeData?.((changed) => {
      if (!this.visible) this.#isStale = true;
      else
        for (const element of [changed].flat())
          this.#read(() => this.#rows(this.#root).find((row) => row.element === element));
    });
  }

  setVisible(visible: boolean): void {
    if (visible === this.visible) return;
    this.visible = visible;
    this.#visibility.fire({ visible });
    if (!visible || !this.#isStale) return;
    this.#isStale = false;
    this.#read(() => this.#root);
  }

  /** The first shown row with the last label, below rows with the earlier ones. A label may be shortened at its end. */
  row(...labels: readonly string[]): Row {
    return labels.reduce((above, label) => {
      const rows = this.#rows(above).slice(1);
      const found = rows.find((row) => labelOf(row) === label) ?? rows.find((row) => labelOf(row).startsWith(label));
      if (found === undefined) throw new Error(`No row has the label ${label}`);
      return found;
    }, this.#root);
  }

  setOpen(row: Row, isOpen: boolean): void {
    this.#isOpen.set(row.item.id, isOpen);
    (isOpen ? this.#expansions : this.#collapses).fire({ element: row.element });
    this.#read(() => row);
  }

  lines(row = this.#root, indent = ''): readonly string[] {
    return (row.children ?? []).flatMap((child) => {
      const { description, iconPath, contextValue, collapsibleState, command } = child.item;
      const { id: icon, color } = (iconPath ?? {}) as Partial<api.ThemeIcon>;
      const fold = collapsibleState ? (child.children === undefined ? '+' : '-') : ' ';
      const looks = joined(icon, color?.id, contextValue, command?.command);
      return [
        `${indent}${fold} ${joined(labelOf(child), description)}${looks && `   {${looks}}`}`,
        ...this.lines(child, `${indent}  `),
      ];
    });
  }

  async reveal(element: unknown): Promise<void> {
    const labels: string[] = [];
    for (let at = element; at; at = await this.provider.getParent?.(at))
      labels.unshift(labelOf({ item: await this.provider.getTreeItem(at) }));
    this.#screen.show(`the view reveals: ${labels.join(' > ')}`);
    this.select(element);
  }

  select(element: unknown): void {
    this.selection = [element];
    this.#selections.fire({ selection: this.selection });
  }

  #rows(row: Row): readonly Row[] {
    return [row, ...(row.children ?? []).flatMap((child) => this.#rows(child))];
  }

  #read(find: () => Row | undefined): void {
    this.#reading = this.#reading.then(() => later(find)).then((row) => row && this.#fill(row));
  }

  async #fill(row: Row): Promise<void> {
    if (row !== this.#root) row.item = await this.provider.getTreeItem(row.element);
    const { id, collapsibleState } = row.item;
    const isOpen = collapsibleState && (this.#isOpen.get(id) ?? collapsibleState === TreeItemCollapsibleState.Expanded);
    const elements = isOpen ? ((await this.provider.getChildren(row.element)) ?? []) : undefined;
    const children = elements?.map((element): Row => ({ element, item: {}, children: undefined }));
    for (const child of children ?? []) await this.#fill(child);
    row.children = children;
  }
}

function labelOf({ item: { label = '' } }: Pick<Row, 'item'>): string {
  return typeof label === 'string' ? label : label.label;
}

export class Trees {
  readonly all = new Map<string, Tree>();
  readonly #screen: Screen;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  readonly window = {
    createTreeView: (id: string, { treeDataProvider }: api.TreeViewOptions<unknown>): Tree => {
      const tree = new Tree(this.#screen, treeDataProvider);
      const registration = this.#screen.register(this.all, id, tree);
      return Object.assign(tree, { dispose: () => registration.dispose() });
    },
    registerTreeDataProvider: (id: string, treeDataProvider: api.TreeDataProvider<unknown>) =>
      Disposable.from(this.window.createTreeView(id, { treeDataProvider })),
  };
}
