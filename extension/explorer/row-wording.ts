// Decides the text beside the name of a tree row. VS Code cuts off its end, so a long name must not push the state out
// of sight. Pure.
import { tableMeasure } from '../../lab-cluster/pictures/table-measure.ts';
import type { TreeNode } from './tree-node.ts';
import { detailsOf } from './tree-rows.ts';

/** The room for the name and the details of a top row, in the default side bar. VS Code does not report its width. */
const ROW_PX = 217;
const INDENT_PX = 8;

const ASSUMED = '≈';

/** A row that lacks room leaves out its address, or else its kind. The tooltip has both. `depth` is 0 for a top row. */
export function visibleDetails(spoken: TreeNode, depth: number): string {
  // A row carries only the sign, and its tooltip says what is assumed.
  const row = { ...spoken, description: spoken.description.replace(/,? assumed$/, '') };
  const { label, kind, description, health, pod, ref } = row;
  if (kind === undefined || row.component !== undefined) return detailsOf(row);
  const state = pod === undefined ? description : description.replace(/, \d+ restarts?/, '');
  const facts = pod === undefined ? [] : [pod.restarts > 0 ? `↻${pod.restarts}` : '', pod.node, pod.age];
  const text = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join(' · ');
  const isWell = health === 'ok' || health === 'plain';
  // A healthy row may lose all but the first part of its state.
  const needed = text(kind, isWell ? state.replace(/, .*/, '') : state);
  const fits = tableMeasure(label, 13, 'regular') + tableMeasure(needed, 11.7, 'regular') <= ROW_PX - depth * INDENT_PX;
  if (fits || state === '') return text(kind, state, ...facts);
  const isAddress = isWell && (ref?.plural === 'services' || ref?.plural === 'ingresses');
  return isAddress ? text(kind, state.startsWith(ASSUMED) ? ASSUMED : '') : text(state, ...facts);
}
