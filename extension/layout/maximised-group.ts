// Maximises an editor group for Home or a film. VS Code only toggles that, and doesn't say whether it is on. The
// group's size tells.
import { migrateMaximisedGrid } from '../../lab-cluster/migrations/window-layout.ts';
import { vscode } from '../vscode.ts';
import { type Grid, type GridPart, inGroup, readGrid } from './editor-groups.ts';

/** The grid before a group was maximised. */
interface UsualGrid extends Grid {
  readonly column: number;
}

/** VS Code keeps a group maximised through a reload. */
const KEY = 'kubelab.gridBeforeHome';

/** The grid as it is without the maximised group. VS Code's own sizes are wrong meanwhile. */
export async function usualGrid(state: vscode.Memento): Promise<Grid> {
  const [present, usual] = [await readGrid(), savedGrid(state)];
  const { orientation, groups } = usual !== undefined && isMaximised(present, usual) ? usual : present;
  return { orientation, groups };
}

export async function hasMaximisedGroup(state: vscode.Memento): Promise<boolean> {
  const usual = savedGrid(state);
  return usual !== undefined && isMaximised(await readGrid(), usual);
}

export async function maximise(state: vscode.Memento, column: number): Promise<void> {
  if (savedGrid(state)?.column !== column) await unmaximise(state);
  if (vscode.window.tabGroups.all.length < 2 || (await hasMaximisedGroup(state))) return;
  const before = await readGrid();
  const after = await toggle(column);
  const wasMaximised = sizeOf(after, column) < sizeOf(before, column);
  void state.update(KEY, { ...(wasMaximised ? after : before), column });
  if (wasMaximised) await toggle(column);
}

/** Resolves to whether a group was still maximised. */
export async function unmaximise(state: vscode.Memento): Promise<boolean> {
  const usual = savedGrid(state);
  if (usual === undefined) return false;
  void state.update(KEY, undefined);
  const [before, { column }] = [await readGrid(), usual];
  if (!isMaximised(before, usual)) return false;
  // The user may have enlarged the group in another way.
  if (sizeOf(await toggle(column), column) > sizeOf(before, column)) await toggle(column);
  return true;
}

function savedGrid(state: vscode.Memento): UsualGrid | undefined {
  const saved = state.get<UsualGrid>(KEY);
  return saved && migrateMaximisedGrid(saved);
}

function isMaximised(present: Grid, usual: UsualGrid): boolean {
  const { column } = usual;
  return (
    sizesOf(present.groups).length === sizesOf(usual.groups).length && sizeOf(present, column) > sizeOf(usual, column)
  );
}

async function toggle(column: number): Promise<Grid> {
  await inGroup(column, 'toggleMaximizeEditorGroup');
  return readGrid();
}

function sizeOf({ groups }: Grid, column: number): number {
  return sizesOf(groups)[column - 1] ?? 0;
}

/**
 * One number for each group. That of a nested group includes the sizes of the parts around it, so it has its width and
 * its height.
 */
function sizesOf(parts: readonly GridPart[]): readonly number[] {
  return parts.flatMap(({ size, groups }) =>
    groups === undefined ? [size] : sizesOf(groups).map((inner) => size + inner),
  );
}
