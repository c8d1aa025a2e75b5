// The menu in the header: the playground, and the rows of the Lessons view in three parts, with the learner's progress.
import { html, type TemplateResult } from 'lit';
import type * as api from 'vscode';
import { icon } from '../../../webview/theme/icons.ts';
import type { LessonRow } from '../../lessons/lesson-rows.ts';
import { showDialog } from '../dialogs/dialog.ts';
import { type RowActions, Tree } from './tree.ts';

/** These groups are parts of their own. Below all chapters, a learner would not find them. */
const PARTS = ['drills', 'exams'];

export class CourseMenu {
  readonly tree: Tree<LessonRow>;
  readonly #provider: api.TreeDataProvider<LessonRow>;
  readonly #actions: RowActions<LessonRow>;
  #part = '';
  #close: (() => void) | undefined;

  constructor(provider: api.TreeDataProvider<LessonRow>, actions: RowActions<LessonRow>) {
    this.#provider = provider;
    this.#actions = actions;
    const getChildren = async (row?: LessonRow): Promise<LessonRow[]> => [
      ...((row ?? (await this.#parts()).find(({ id }) => id === this.#part))?.children ?? []),
    ];
    this.tree = new Tree('Course', { ...provider, getChildren }, { ...actions, run: (command) => this.#run(command) });
  }

  async show(at: HTMLElement): Promise<void> {
    const { tree } = this;
    const parts = await this.#parts();
    if (tree.visible) return;
    this.#part = (parts.findLast(({ isCurrent }) => isCurrent) ?? parts[0])?.id ?? '';
    await tree.setVisible(true);
    const run = (command: string) => () => this.#run({ command, title: '' });
    const link = (label: string, command: string): TemplateResult => html`<button class="link" @click=${run(command)}>${label}</button>`;
    const content = (close: () => void, redraw: () => void): TemplateResult => {
      this.#close = close;
      const choose = (id: string): void => {
        this.#part = id;
        void tree.refresh().then(redraw);
      };
      return html`<button class="playground" @click=${run('kubelab.page.openPlayground')}>
          ${icon('terminal')}<b>Playground</b> <span class="muted">Your own files and cluster</span>
        </button>
        <div class="course-parts">
          ${parts.map(({ id, label }) => html`<button class="tool" aria-pressed=${id === this.#part} @click=${() => choose(id)}>${label}</button>`)}
          <span class="muted">${tree.message}</span>
        </div>
        ${tree.element}
        <div class="course-links">
          ${link('Export progress', 'kubelab.exportProgress')}${link('Import progress', 'kubelab.importProgress')}
          ${link('Settings', 'kubelab.page.changeSetting')}${link('Licences', 'kubelab.page.showLicences')}
        </div>`;
    };
    void showDialog('Course', content, { kind: 'course', at }).then(() => tree.setVisible(false));
    tree.focus(({ isCurrent }) => isCurrent);
  }

  /** A teacher's course may lack any of them. */
  async #parts(): Promise<readonly LessonRow[]> {
    const rows = (await this.#provider.getChildren()) ?? [];
    const children = rows.filter(({ id }) => !PARTS.includes(id));
    const lessons = { id: 'lessons', label: 'Lessons', description: '', children, isCurrent: false };
    return [...(children.length > 0 ? [lessons] : []), ...rows.filter(({ id }) => PARTS.includes(id))];
  }

  #run(command: api.Command): void {
    this.#close?.();
    this.#actions.run(command);
  }
}
