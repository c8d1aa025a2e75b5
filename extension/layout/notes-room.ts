// Widens the column of the files while one of them shows its notes. VS Code cuts a note off at the editor's edge.
import type { vscode } from '../vscode.ts';
import { closeSideBars, measureArea, reopenBars, SIDE_BARS } from './editor-area.ts';
import { type Grid, readGrid, setGrid, workbench } from './editor-groups.ts';
import { readTabs } from './open-tabs.ts';
import { isOnly } from './plan.ts';
import { WIDE_FILE_PX, wideFileColumns } from './scene-grid.ts';

export class NotesRoom {
  readonly #state: vscode.Memento;
  #gridBefore: Grid | undefined;

  constructor(state: vscode.Memento) {
    this.#state = state;
  }

  async widen(): Promise<void> {
    const grid = await readGrid();
    const hasRoom = (grid.groups[0]?.size ?? 0) >= WIDE_FILE_PX.file;
    if (this.#gridBefore !== undefined || !isFileBesidePicture(grid) || hasRoom) return;
    this.#gridBefore = grid;
    const { area } = await measureArea();
    const { widthPx } = await closeSideBars(this.#state, area, WIDE_FILE_PX.file + WIDE_FILE_PX.picture, SIDE_BARS);
    await setGrid({ orientation: 0, groups: wideFileColumns(widthPx) });
  }

  async release(): Promise<void> {
    const grid = this.#gridBefore;
    this.#gridBefore = undefined;
    if (await reopenBars(this.#state)) await workbench('focusActiveEditorGroup');
    if (grid !== undefined && isFileBesidePicture(await readGrid())) await setGrid(grid);
  }
}

/** In a window that the user has arranged in another way, nothing moves. */
function isFileBesidePicture({ orientation }: Grid): boolean {
  const open = readTabs();
  return orientation === 0 && open.length === 2 && isOnly(open[1], 'cluster');
}
