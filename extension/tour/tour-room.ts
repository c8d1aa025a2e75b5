// Gives Get Started its three editor groups in VS Code: the guide, the sample and the cluster view.
import { closedParts, forgetClosedParts, noteClosedPart, reopeners } from '../layout/closed-parts.ts';
import { standardPx } from '../layout/column-widths.ts';
import { isClusterView } from '../layout/editor-columns.ts';
import { inGroup, readLayout, setColumnLayout, workbench } from '../layout/editor-groups.ts';
import { vscode } from '../vscode.ts';

export interface TourRoom {
  take(): Promise<unknown>;
  /** Returns the column for the application's page. */
  belowSample(): Promise<vscode.ViewColumn>;
  giveBack(): Promise<unknown>;
}

/** A whole row of CodeLenses fits into `wanted`. */
const FILE_PX = { least: 340, wanted: 480 };
const OTHERS_PX = standardPx.lesson + standardPx['cluster view'];

export function createTourRoom(state: vscode.Memento): TourRoom {
  return {
    async take() {
      const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
      // Its group is locked, and may be in the place of the file.
      await vscode.window.tabGroups.close(tabs.filter(isClusterView), true);
      // The user's tabs wait behind the sample.
      await inGroup(1, 'closePanel', 'editorLayoutSingle', 'unlockEditorGroup', 'newGroupLeft');
      await setColumnLayout(groupsFor(await makeRoom(state)));
    },
    async belowSample() {
      await inGroup(vscode.ViewColumn.Two, 'newGroupBelow');
      return vscode.ViewColumn.Two + 1;
    },
    async giveBack() {
      const closed = closedParts(state);
      forgetClosedParts(state);
      for (const closer of closed) await workbench(reopeners[closer]);
      await workbench('evenEditorWidths');
    },
  };
}

/** Closes side bars until the three groups fit. Returns the width of the editor area. */
async function makeRoom(state: vscode.Memento): Promise<number> {
  const measure = async (): Promise<number> => {
    const { orientation, groups } = await readLayout();
    const columns = (orientation === 0 ? groups : (groups[0]?.groups ?? [])) as typeof groups;
    return columns.reduce((sum, { size }) => sum + size, 0);
  };
  let widthPx = await measure();
  for (const closer of ['closeAuxiliaryBar', 'closeSidebar'] as const) {
    if (widthPx >= OTHERS_PX + FILE_PX.wanted) break;
    const beforePx = widthPx;
    widthPx = await workbench(closer).then(measure);
    if (widthPx > beforePx) noteClosedPart(state, closer);
  }
  return widthPx;
}

/** In a narrow window, the guide stands above the file. */
function groupsFor(widthPx: number): readonly object[] {
  if (widthPx < OTHERS_PX + FILE_PX.least) return [{ size: 0.45, groups: [{ size: 0.5 }, { size: 0.5 }] }, { size: 0.55 }];
  const filePx = Math.min(FILE_PX.wanted, widthPx - OTHERS_PX);
  return [standardPx.lesson, filePx, widthPx - standardPx.lesson - filePx].map((size) => ({ size }));
}
