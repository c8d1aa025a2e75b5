// Gives each tree view of the extension its place: the lessons are the menu of the course, and the others are tabs at the left.
import { html, render, type TemplateResult } from 'lit';
import type * as api from 'vscode';
import { icon } from '../../../webview/theme/icons.ts';
import type { LessonRow } from '../../lessons/lesson-rows.ts';
import { lessonsViewId, views } from '../../views/registry.ts';
import type { CommandTable } from '../commands/command-table.ts';
import { showDialog } from '../dialogs/dialog.ts';
import { showMenu } from '../dialogs/menu.ts';
import type { Header } from '../frame/header.ts';
import type { Pane, Tab } from '../frame/pane.ts';
import { toolButton } from '../theme/icons.ts';
import { Tree } from './tree.ts';

interface TreeParts {
  readonly commands: CommandTable;
  readonly run: (command: string, ...args: unknown[]) => void;
  readonly side: Pane;
  readonly header: Header;
}

export class TreeViews {
  readonly #parts: TreeParts;
  #closeMenu: (() => void) | undefined;

  constructor(parts: TreeParts) {
    this.#parts = parts;
  }

  create<Node>(id: string, provider: api.TreeDataProvider<Node>): Tree<Node> {
    const { commands } = this.#parts;
    const view: { readonly name: string; readonly when?: string } = views.find((each) => each.id === id) ?? { name: id };
    const tree = new Tree(view.name, provider, {
      run: ({ command, arguments: args = [] }) => this.#run(command, ...(args as unknown[])),
      menuOf: ({ contextValue }, node) => commands.menu('view/item/context', { view: id, viewItem: contextValue }, node),
    });
    commands.register(`${id}.focus`, id === lessonsViewId ? () => this.#showCourse(tree) : this.#addTab(id, tree, view.when));
    return tree;
  }

  #run(command: string, ...args: unknown[]): void {
    this.#closeMenu?.();
    this.#parts.run(command, ...args);
  }

  /** Returns the function that shows the tab. */
  #addTab<Node>(id: string, tree: Tree<Node>, when: string | undefined): () => void {
    const { commands, side } = this.#parts;
    const element = Object.assign(document.createElement('div'), { className: 'tree-tab' });
    // The picture has a tab named Cluster, too. Lessons call this view the tree.
    const tab: Tab = {
      label: when === undefined ? 'Tree' : tree.title,
      rank: 2,
      element,
      setVisible: (isVisible) => void tree.setVisible(isVisible),
    };
    const update = (): void => {
      const choices = commands.menu('view/title', { view: id });
      render(
        html`<div class="tree-head">
            <span class="muted grow">${commands.holds('kubelab.active') ? `${tree.title}, as of now` : 'No cluster is running.'}</span>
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

  async #showCourse<Node>(tree: Tree<Node>): Promise<void> {
    if (tree.visible) return;
    await tree.setVisible(true);
    const link = (label: string, command: string): TemplateResult =>
      html`<button class="link" @click=${() => this.#run(command)}>${label}</button>`;
    const content = (close: () => void): TemplateResult => {
      this.#closeMenu = close;
      return html`<button class="playground" @click=${() => this.#run('kubelab.page.openPlayground')}>
          ${icon('terminal')}<b>Playground</b> <span class="muted">Your own files and cluster</span>
        </button>
        <div class="tree-head"><b class="grow">Course</b><span class="muted">${tree.message}</span></div>
        ${tree.element}
        <div class="course-links">${link('Export progress', 'kubelab.exportProgress')}${link('Import progress', 'kubelab.importProgress')}
          <span class="grow"></span>${link('Settings', 'kubelab.page.changeSetting')}${link('Licences', 'kubelab.page.showLicences')}</div>`;
    };
    void showDialog('Course', content, { kind: 'course', at: this.#parts.header.menuButton }).then(() => tree.setVisible(false));
    tree.focus((row) => (row as LessonRow).isCurrent);
  }
}
