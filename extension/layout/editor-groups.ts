// Reads and changes VS Code's editor groups, wherever the focus is.
import { vscode } from '../vscode.ts';

/** The places and sizes of the groups, as the command `vscode.getEditorLayout` returns them. */
export interface Grid {
  /** 0 for columns, 1 for rows. Each level of nesting has the other direction. */
  readonly orientation: 0 | 1;
  readonly groups: readonly GridPart[];
}

export interface GridPart {
  readonly size: number;
  readonly groups?: readonly GridPart[];
}

const ORDINALS = ['First', 'Second', 'Third', 'Fourth', 'Fifth', 'Sixth', 'Seventh', 'Eighth'];

export function readGrid(): Thenable<Grid> {
  return vscode.commands.executeCommand<Grid>('vscode.getEditorLayout');
}

export function setGrid(grid: Grid): Thenable<unknown> {
  return vscode.commands.executeCommand('vscode.setEditorLayout', grid);
}

export function totalPx(parts: readonly GridPart[] = []): number {
  return parts.reduce((sum, { size }) => sum + size, 0);
}

/** The width of each group, in the order of their columns. A grid of only rows doesn't tell its width. */
export function widthsOf({ orientation, groups }: Grid, widthPx?: number): readonly (number | undefined)[] {
  const isSideBySide = orientation === 0;
  const across = isSideBySide ? 1 : 0;
  return groups.flatMap(({ size, groups: inner }) => {
    const ownPx = isSideBySide ? size : widthPx;
    return inner === undefined ? [ownPx] : widthsOf({ orientation: across, groups: inner }, ownPx);
  });
}

export function workbench(action: string): Thenable<unknown> {
  return vscode.commands.executeCommand(`workbench.action.${action}`);
}

/**
 * VS Code's actions work on the group that has the focus. They are sent as one command, so that no webview can take it
 * in between.
 */
export function inGroup(column: number, ...actions: readonly string[]): Thenable<unknown> {
  const commands = [`focus${ORDINALS[column - 1] ?? 'Last'}EditorGroup`, ...actions].map(
    (action) => `workbench.action.${action}`,
  );
  return vscode.commands.executeCommand('runCommands', { commands });
}

/** VS Code lists the groups in the order of their creation. */
export function fromLeftToRight(): readonly vscode.TabGroup[] {
  return [...vscode.window.tabGroups.all].sort((a, b) => a.viewColumn - b.viewColumn);
}
