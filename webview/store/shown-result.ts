// Tells when the result of Apply Folder, or what Open knows, is on screen. Both lie one level below the Application
// tab.
import { shownTab } from './tabs.ts';
import type { ViewState } from './view-state.ts';

/** Undefined while something below them is open, such as a selection, a box or a replay. */
export function shownReport(view: ViewState): 'result' | 'known' | undefined {
  const isCovered =
    view.subject.kind !== 'cluster-now' ||
    (view.opened ?? view.triedEdit) !== undefined ||
    view.showsLegend ||
    view.requests.isOpen;
  return isCovered || view.showsFilm === true || !view.hasPicture ? undefined : openReports(view).at(-1);
}

/** The levels that the user has entered and not left, outermost first. */
export function openReports(view: ViewState): readonly ('result' | 'known')[] {
  if (view.lab?.phase !== 'running' || view.preview !== undefined || view.lesson !== undefined) return [];
  if (shownTab(view) !== 'application' && !view.tabs.isVisiting) return [];
  return [
    ...(view.showsResult && view.result !== undefined ? ['result' as const] : []),
    ...(view.showsKnown && view.known !== undefined ? ['known' as const] : []),
  ];
}
