// The items that the ⋯ menu has in every picture.
import type { MenuItem } from '../menus/menu-list.ts';
import type { Conductor } from '../store/conductor.ts';
import { showsDraft } from '../store/draft.ts';
import { bookmarksOf, isPast } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { speeds, speedText } from './speeds.ts';
import { isOpen } from '../store/levels.ts';

/** `showMenu` replaces the open menu with another. */
export function commonItems(
  view: ViewState,
  act: Conductor,
  showMenu: (items: readonly MenuItem[]) => void,
): readonly MenuItem[] {
  const legend = { label: 'Legend', act: act.showLegend };
  const text = {
    label: view.textView ? 'Picture' : 'Text view',
    keys: 'T',
    act: () => act.setTextView(!view.textView),
  };
  const save = { label: 'Save picture…', act: act.savePicture };
  if (isOpen(view, 'film')) return [legend, text];
  if (view.lab?.phase !== 'running') return showsDraft(view) ? [legend, text, save] : [legend];
  const speed = {
    label: 'Speed…',
    keys: speedText(view.lab.speed),
    act: () => showMenu(speeds.map((each) => ({ label: speedText(each), act: () => act.time.setSpeed(each) }))),
  };
  const rare = [
    { label: 'Past requests', keys: '/', act: () => act.showRequests() },
    ...(isPast(view) ? [] : [{ label: 'Advance ten seconds', keys: 'Shift+→', act: () => act.time.skip(10_000) }]),
    { label: 'Bookmark this moment', keys: 'B', act: act.bookmark },
    { label: 'All bookmarks', act: act.showBookmarks },
    { label: 'Follow selection or last change', keys: 'F', act: act.followSelection },
  ];
  return [...timeItems(view, act), speed, legend, text, save, ...rare.map((item) => ({ ...item, isRare: true }))];
}

function timeItems(view: ViewState, act: Conductor): readonly MenuItem[] {
  // “All bookmarks” has the older timelines, and those before a restart.
  const left = bookmarksOf(view).findLast(({ isHere, isFork, isRestart }) => !isHere && isFork && isRestart !== true);
  const back =
    left === undefined ? [] : [{ label: 'Return to the timeline you left', act: () => act.goToBookmark(left) }];
  if (isPast(view))
    return [
      { label: 'Continue from here', act: act.forkHere },
      { label: 'Restore etcd to this revision', act: act.restoreHere },
      ...back,
    ];
  const faults = view.picture.faults ?? [];
  return [
    ...faults.map(({ id, repair }) => ({ label: repair, act: () => act.repairFault(id) })),
    ...(faults.length > 1 ? [{ label: 'Repair all faults', act: () => act.repairFault('all') }] : []),
    { label: 'Undo last change', act: act.undo },
    // Redo leads to the timeline that Undo has left.
    ...(view.lab?.redo === undefined ? back : [{ label: `Redo: ${view.lab.redo}`, act: act.redo }]),
  ];
}
