// Gives each tree view of the extension its place: a tab at the left. Home replaces the view of the lessons.
import { html, render } from 'lit';
import type * as api from 'vscode';
import { icon } from '../../../webview/theme/icons.ts';
import { lessonsViewId, views } from '../../window/registry.ts';
import type { CommandTable } from '../commands/command-table.ts';
import { showMenu } from '../dialogs/menu.ts';
import type { Pane, Tab } from '../frame/pane.ts';
import { toolButton } from '../theme/icons.ts';
import { type RowActions, Tree } from './tree.ts';

interface TreeParts {
  readonly commands: CommandTable;
  readonly run: (command: string, ...args: unknown[]) => void;
  readonly side: Pane;
}

export class TreeViews {
  readonly #parts: TreeParts;

  constructor(parts: TreeParts) {
    this.#parts = parts;
  }

  create<Node>(id: string, provider: api.TreeDataProvider<Node>): Tree<Node> {
    const { commands, run } = this.#parts;
    const actions: RowActions<unknown> = {
      run: ({ command, arguments: args = [] }) => run(command, ...(args as unknown[])),
      menuOf: ({ contextValue }, node) =>
        commands.menu('view/item/context', { view: id, viewItem: contextValue }, node),
    };
    const view: { readonly name: string; readonly when?: string } = views.find((each) => each.id === id) ?? {
      name: id,
    };
    const tree = new Tree<Node>(view.name, provider, actions);
    if (id !== lessonsViewId) commands.register(`${id}.focus`, this.#addTab(id, tree, view.when));
    return tree;
  }

  /** Returns the function that shows the tab. */
  #addTab<Node>(id: string, tree: Tree<Node>, when: string | undefined): () => void {
    const { commands, side } = this.#parts;
    const element = Object.assign(document.createElement('div'), { className: 'tree-tab' });
    // The title gains "(now)" while the picture shows the past.
    const name = tree.title;
    const tab: Tab = {
      label: name,
      rank: 2,
      element,
      setVisible: (isVisible) => void tree.setVisible(isVisible),
    };
    const update = (): void => {
      const choices = commands.menu('view/title', { view: id });
      render(
        html`<div class="tree-head">
            <span class="muted grow">${commands.holds('kubelab.active') ? `${name}, as of now` : 'No cluster is running.'}</span>
            ${choices.length === 0 ? '' : toolButton(`Actions for ${tree.title}`, icon('more'), (at) => showMenu(tree.title, choices, at))}
          </div>${tree.element}`,
        element,
      );
      if (commands.holds(when) && !commands.holds('kubelab.exam')) side.add(tab);
      else side.remove(tab);
    };
    commands.onKeys(update);
    update();
    return () => side.show(tab);
  }
}
