// Shows the rows of the course in the Lessons view, and follows the learner to the current lesson and task.
import { vscode } from '../vscode.ts';
import { type LessonRow, lessonRows, progressText, type RowFacts } from './lesson-rows.ts';

const marks: Readonly<
  Record<NonNullable<LessonRow['mark']>, { readonly icon: string; readonly color?: string; readonly spoken: string }>
> = {
  done: { icon: 'check', spoken: 'done' },
  skipped: { icon: 'debug-step-over', color: 'descriptionForeground', spoken: 'skipped' },
  current: { icon: 'record', color: 'charts.blue', spoken: 'current' },
  open: { icon: 'circle-outline', spoken: 'open' },
  broken: { icon: 'error', color: 'errorForeground', spoken: 'broken' },
};

export class LessonsTree {
  rows: readonly LessonRow[] = [];
  readonly #view: vscode.TreeView<LessonRow>;
  readonly #refresh: () => void;
  #revealed: string | undefined;
  #hasNewRows = false;

  constructor(view: vscode.TreeView<LessonRow>, refresh: () => void) {
    this.#view = view;
    this.#refresh = refresh;
  }

  update(facts: RowFacts, { isArranging }: { readonly isArranging: boolean }): void {
    const rows = lessonRows(facts);
    this.#view.message = progressText(facts);
    if (JSON.stringify(rows) !== JSON.stringify(this.rows)) this.#replaceRows(rows);
    // VS Code reveals a row a moment later, and would then reopen a side bar that was closed to make room.
    if (!this.#hasNewRows || isArranging) return;
    this.#hasNewRows = false;
    if (facts.running !== undefined) this.#revealCurrent();
  }

  item({ id, label, description, mark, tooltip, opens, runs, children, isCurrent }: LessonRow): vscode.TreeItem {
    const { None, Collapsed, Expanded } = vscode.TreeItemCollapsibleState;
    const item = new vscode.TreeItem(
      label,
      children === undefined ? None : isCurrent || id === 'workspace' ? Expanded : Collapsed,
    );
    const { icon, color, spoken = '' } = mark === undefined ? {} : marks[mark];
    return Object.assign(item, {
      id,
      description,
      tooltip: tooltip ?? label,
      accessibilityInformation: { label: [label, description, spoken].filter((part) => part !== '').join(', ') },
      contextValue: opens?.length === 1 && id.startsWith('workspace/') ? 'workspaceLesson' : '',
      ...(icon !== undefined && {
        iconPath: new vscode.ThemeIcon(icon, color === undefined ? undefined : new vscode.ThemeColor(color)),
      }),
      ...(opens !== undefined && { command: { command: 'kubelab.openLesson', title: 'Open', arguments: [...opens] } }),
      ...(runs !== undefined && { command: { command: runs[0], title: 'Open', arguments: [runs[1]] } }),
    });
  }

  parent({ id }: LessonRow): LessonRow | undefined {
    return flat(this.rows).find(({ children }) => children?.some((child) => child.id === id));
  }

  #replaceRows(rows: readonly LessonRow[]): void {
    const isFirst = this.rows.length === 0;
    this.rows = rows;
    this.#hasNewRows = true;
    // The view asks for the first rows by itself.
    if (!isFirst || this.#view.visible) this.#refresh();
  }

  #revealCurrent(): void {
    const current = flat(this.rows).findLast(({ isCurrent }) => isCurrent);
    if (current === undefined || current.id === this.#revealed || !this.#view.visible) return;
    this.#revealed = current.id;
    // It fails if the rows change again meanwhile. The next update then reveals its own row.
    this.#view.reveal(current).then(undefined, () => undefined);
  }
}

function flat(rows: readonly LessonRow[]): readonly LessonRow[] {
  return rows.flatMap((row) => [row, ...flat(row.children ?? [])]);
}
