// Tells when the result of Apply Folder, or what Open knows, is on screen. Both lie one level below the Application
// tab.
import { shownTab } from './tabs.ts';
import type { ViewState } from './view-state.ts';

type Report = 'result' | 'known';

/** Undefined while something covers them, such as a selection, a box or a replay. */
export function shownReport(view: ViewState): Report | undefined {
  const top = view.levels.at(-1)?.kind;
  const isCovered = view.subject.kind !== 'cluster-now' || (top !== 'result' && top !== 'known');
  return isCovered || !view.hasPicture ? undefined : openReports(view).at(-1);
}

/** The open reports whose content has arrived, outermost first. */
export function openReports(view: ViewState): readonly Report[] {
  if (view.lab?.phase !== 'running' || view.lesson !== undefined) return [];
  if (shownTab(view) !== 'application' && !view.tabs.isVisiting) return [];
  return view.levels.flatMap(({ kind }) => ((kind === 'result' || kind === 'known') && view[kind] ? [kind] : []));
}
