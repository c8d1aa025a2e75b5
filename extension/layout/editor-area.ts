// Measures VS Code's editor area, and closes and reopens the bars around it.
import { isTerminalLost } from '../lab/returning-terminal.ts';
import type { vscode } from '../vscode.ts';
import { closedParts, type Closer, forgetClosedParts, noteClosedPart, reopeners } from './closed-parts.ts';
import { type Grid, readGrid, setGrid, totalPx, workbench } from './editor-groups.ts';
import type { Area } from './scene-grid.ts';

export const SIDE_BARS: readonly Closer[] = ['closeAuxiliaryBar', 'closeSidebar'];

/**
 * VS Code reports the size of a group only in the direction of its parent. So a plain row of columns is first put into
 * a parent of its own, which the user can't see. The caller must then set a new grid.
 */
export async function measureArea(): Promise<{ readonly area: Area; readonly needsGrid: boolean }> {
  const grid = await readGrid();
  const { orientation, groups } = grid;
  if (groups.some((part) => part.groups !== undefined)) return { area: areaOf(grid), needsGrid: false };
  const turned = orientation === 0 ? 1 : 0;
  // One group is both a row and a column.
  const wrapped = { orientation: turned, groups: [{ size: 1, ...(groups.length > 1 && { groups }) }] } as const;
  const [, measured] = await Promise.all([setGrid(wrapped), readGrid()]);
  const [alongPx, acrossPx] = [totalPx(groups), totalPx(measured.groups)];
  return {
    area: orientation === 0 ? { widthPx: alongPx, heightPx: acrossPx } : { widthPx: acrossPx, heightPx: alongPx },
    needsGrid: true,
  };
}

/** VS Code doesn't say which bars are open. A bar was open if the editor area grows when it closes. */
export async function closeBar(state: vscode.Memento, closer: Closer, before: Area): Promise<Area> {
  const [, { area }] = await Promise.all([workbench(closer), measureArea()]);
  if (area.widthPx > before.widthPx || area.heightPx > before.heightPx) noteClosedPart(state, closer);
  return area;
}

/** Closes these bars one after another, until the editor area has the width. */
export async function closeSideBars(
  state: vscode.Memento,
  before: Area,
  widthPx: number,
  bars: readonly Closer[],
): Promise<Area> {
  let area = before;
  for (const closer of bars) if (area.widthPx < widthPx) area = await closeBar(state, closer, area);
  return area;
}

/** Resolves to whether it has opened a bar, which then has the keyboard. */
export async function reopenBars(state: vscode.Memento): Promise<boolean> {
  // VS Code would start a real shell in an empty panel. The user's terminal opens the panel when it returns.
  const closed = closedParts(state).filter((closer) => closer !== 'closePanel' || !isTerminalLost(state));
  forgetClosedParts(state);
  for (const closer of closed) await workbench(reopeners[closer]);
  return closed.length > 0;
}

function areaOf({ orientation, groups }: Grid): Area {
  const [alongPx, acrossPx] = [totalPx(groups), totalPx(groups.find((part) => part.groups !== undefined)?.groups)];
  return orientation === 0 ? { widthPx: alongPx, heightPx: acrossPx } : { widthPx: acrossPx, heightPx: alongPx };
}
