// Gives more room to what a milestone shows beside its files: the film gets the whole editor area, and the
// application's page two columns.
import type { ClusterView } from '../cluster-panel/cluster-view.ts';
import { vscode } from '../vscode.ts';
import { measureArea } from './editor-area.ts';
import type { Columns } from './editor-columns.ts';
import { fromLeftToRight, type Grid, inGroup, readGrid, setGrid } from './editor-groups.ts';
import { maximise, unmaximise } from './maximised-group.ts';
import { readTabs, untilTabs } from './open-tabs.ts';
import { endsWithTerminal, isOnly } from './plan.ts';
import { type Contents, sceneGrid } from './scene-grid.ts';
import { fileOf, isClusterView, isTerminal } from './tab-kinds.ts';

interface Services {
  readonly extension: vscode.ExtensionContext;
  readonly clusterView: ClusterView;
  readonly columns: Columns;
}

const FILES = 2;
const PICTURE = 3;
/** If the focus stays in an editor for this long, the learner is really typing there. */
const FOCUS_LIMIT_MS = 500;

export class PictureRoom {
  readonly #services: Services;
  /** The three columns that return when the application's page closes. */
  #gridBeforeApp: Grid | undefined;

  constructor(services: Services) {
    this.#services = services;
  }

  /** It doesn't interrupt a learner who is typing. The film then plays in the cluster view's own column. */
  async enlargeFilm(): Promise<void> {
    if (isTyping()) await untilFocusLeaves();
    if (isTyping()) return;
    this.#services.clusterView.show(true);
    await untilTabs(() => pictureGroup() !== undefined);
    const column = pictureGroup()?.viewColumn;
    if (column !== undefined) await maximise(this.#services.extension.workspaceState, column);
  }

  /** The keyboard returns to the lesson page. */
  async shrinkFilm(): Promise<void> {
    if (await unmaximise(this.#services.extension.workspaceState)) await inGroup(1);
  }

  /** Shows the tab that the cluster view has covered, in a column that also has files. */
  async uncoverFiles(): Promise<void> {
    const group = pictureGroup();
    if (group?.tabs.some((tab) => fileOf(tab) !== undefined))
      await inGroup(group.viewColumn, 'openPreviousRecentlyUsedEditorInGroup');
  }

  /** The cluster view becomes a tab beside the files. In a window that the user has rearranged, nothing moves. */
  async joinColumns(contents: Contents): Promise<void> {
    const { columns } = this.#services;
    const open = readTabs();
    if (open.length !== PICTURE + Number(endsWithTerminal(open)) || !isOnly(open[PICTURE - 1], 'cluster')) return;
    this.#gridBeforeApp = await readGrid();
    const { area } = await measureArea();
    columns.sharePictureColumn(true);
    await this.#movePicture(FILES);
    await setGrid(sceneGrid({ ...contents, terminal: endsWithTerminal(open) ? 'folded' : 'none' }, area, false));
  }

  async splitColumns(): Promise<void> {
    const grid = this.#gridBeforeApp;
    if (grid === undefined) return;
    this.#gridBeforeApp = undefined;
    this.#services.columns.sharePictureColumn(false);
    const open = readTabs();
    const shared = open[FILES - 1];
    if (
      open.length !== FILES + Number(endsWithTerminal(open)) ||
      !shared?.includes('cluster') ||
      isOnly(shared, 'cluster')
    )
      return;
    const active = vscode.window.tabGroups.activeTabGroup.viewColumn;
    await inGroup(FILES, 'newGroupRight');
    await this.#movePicture(PICTURE);
    // A grid with a group for a terminal that has closed meanwhile would leave that group empty.
    if (endsWithTerminal(open)) await setGrid(grid);
    await inGroup(active > FILES ? active + 1 : active);
  }

  #movePicture(column: number): Promise<void> {
    const { clusterView, columns } = this.#services;
    return columns.whileArranging(async () => {
      clusterView.show(true, column);
      await untilTabs(() => readTabs().every((tabs, index) => tabs.includes('cluster') === (index === column - 1)));
      // VS Code makes a moved page a preview, which the next file would replace.
      await inGroup(column, 'keepEditor');
    });
  }
}

/** VS Code notices a click in a page up to 250 ms late, and a short check is over sooner. */
function untilFocusLeaves(): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      subscription.dispose();
      clearTimeout(timer);
      resolve();
    };
    const subscription = vscode.window.tabGroups.onDidChangeTabGroups(() => isTyping() || end());
    const timer = setTimeout(end, FOCUS_LIMIT_MS);
  });
}

function isTyping(): boolean {
  const { activeTab } = vscode.window.tabGroups.activeTabGroup;
  return activeTab !== undefined && (fileOf(activeTab) !== undefined || isTerminal(activeTab));
}

/** Undefined unless the cluster view is in front. */
function pictureGroup(): vscode.TabGroup | undefined {
  return fromLeftToRight().find(({ activeTab }) => activeTab !== undefined && isClusterView(activeTab));
}
