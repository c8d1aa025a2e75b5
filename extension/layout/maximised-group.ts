// Maximises the first editor group for Home. VS Code only toggles that, and doesn't say whether it is on. The group's size tells.
import { vscode } from '../vscode.ts';
import { type Grid, type GridPart, inGroup, readGrid } from './editor-groups.ts';

/** VS Code keeps a group maximised through a reload. */
const KEY = 'kubelab.gridBeforeHome';

/** The grid as it is without the maximised group. VS Code's own sizes are wrong meanwhile. */
export async function usualGrid(state: vscode.Memento): Promise<Grid> {
  const [present, before] = [await readGrid(), state.get<Grid>(KEY)];
  return before !== undefined && isMaximised(present, before) ? before : present;
}

export async function maximise(state: vscode.Memento): Promise<void> {
  const before = await readGrid();
  const earlier = state.get<Grid>(KEY);
  if (vscode.window.tabGroups.all.length < 2 || (earlier !== undefined && isMaximised(before, earlier))) return;
  const after = await toggle();
  const wasMaximised = sizeOfFirst(after.groups) < sizeOfFirst(before.groups);
  void state.update(KEY, wasMaximised ? after : before);
  if (wasMaximised) await toggle();
}

export async function unmaximise(state: vscode.Memento): Promise<void> {
  const usual = state.get<Grid>(KEY);
  if (usual === undefined) return;
  void state.update(KEY, undefined);
  const before = await readGrid();
  if (!isMaximised(before, usual)) return;
  // The user may have enlarged the group in another way.
  if (sizeOfFirst((await toggle()).groups) > sizeOfFirst(before.groups)) await toggle();
}

function isMaximised(present: Grid, usual: Grid): boolean {
  const count = (parts: readonly GridPart[]): number => parts.reduce((sum, { groups }) => sum + (groups ? count(groups) : 1), 0);
  return count(present.groups) === count(usual.groups) && sizeOfFirst(present.groups) > sizeOfFirst(usual.groups);
}

async function toggle(): Promise<Grid> {
  await inGroup(vscode.ViewColumn.One, 'toggleMaximizeEditorGroup');
  return readGrid();
}

/** For a nested group, this is the sum of its width and its height. */
function sizeOfFirst([first]: readonly GridPart[]): number {
  return first === undefined ? 0 : first.size + sizeOfFirst(first.groups ?? []);
}
