// Saves what the user chose and looked at, so that it is the same after the page was hidden or reloaded. The cluster is
// not saved.
import { migrateComponentName } from '../../lab-cluster/migrations/window-layout.ts';
import type { Analogy } from '../../lab-cluster/index.ts';
import { analogies } from '../lesson/protocol.ts';
import type { Subject } from '../subjects/registry.ts';
import { areChoices } from './drawing-choices.ts';
import type { EditorApi } from './host-link.ts';
import { clusterNow } from './reduce-subject.ts';
import { loadPast, type SavedPast, savedPast } from './saved-past.ts';
import { selectionOf } from './subject.ts';
import type { Scroll, ViewData } from './view-data.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';
import { migrateViewLevels } from '../../lab-cluster/migrations/view-levels.ts';
import { loadLevels, type SavedLevel, savedLevels } from './saved-levels.ts';

interface SavedView extends SavedPast {
  readonly selection?:
    | { readonly kind: 'object'; readonly object: string }
    | { readonly kind: 'component'; readonly component: string };
  readonly levels?: readonly SavedLevel[];
  readonly requestSearch?: string;
  readonly textView?: boolean;
  readonly showsSequence?: true;
  readonly showsSystemPods?: true;
  /** The chosen analogy, under the name that saved views have. */
  readonly telling?: Analogy;
  readonly scroll?: Scroll;
  readonly tabs?: ViewData['tabs'];
  readonly drawing?: ViewData['drawing'];
}

export function toSaved(state: ViewState): SavedView {
  const selection = selectionOf(state);
  return {
    ...(selection?.kind === 'object' ? { selection: { kind: 'object', object: selection.object } } : {}),
    ...(selection?.kind === 'component' ? { selection: { kind: 'component', component: selection.component } } : {}),
    ...savedPast(state),
    levels: savedLevels(state.levels),
    requestSearch: state.requestSearch,
    textView: state.textView,
    ...(state.showsSequence && { showsSequence: true }),
    ...(state.showsSystemPods && { showsSystemPods: true }),
    telling: state.analogy,
    scroll: state.scroll,
    tabs: state.tabs,
    drawing: state.drawing,
  };
}

/** Leaves out every value of a wrong type. `part` can be shown at once, and `past` needs the running cluster. */
export function loadSaved(value: unknown): { readonly part: Partial<ViewState>; readonly past: SavedPast } {
  const saved: SavedView = typeof value === 'object' && value !== null ? migrateViewLevels(value) : {};
  const levels = loadLevels(saved.levels);
  const subject = subjectOf(saved);
  const part = {
    ...(subject === undefined ? {} : { subject }),
    ...(levels.length > 0 && { levels }),
    ...preferencesOf(saved),
  };
  return { part, past: loadPast(saved) };
}

function preferencesOf(saved: SavedView): Partial<ViewState> {
  return {
    ...(saved.showsSequence === true && { showsSequence: true }),
    ...(saved.showsSystemPods === true && { showsSystemPods: true }),
    ...(typeof saved.textView === 'boolean' ? { textView: saved.textView } : {}),
    ...(saved.telling !== undefined && saved.telling !== 'plain' && analogies.includes(saved.telling)
      ? { analogy: saved.telling }
      : {}),
    ...(isScrolled(saved.scroll?.inspector) && isScrolled(saved.scroll?.text) ? { scroll: saved.scroll } : {}),
    ...(areTabs(saved.tabs) ? { tabs: saved.tabs } : {}),
    ...(areChoices(saved.drawing) ? { drawing: saved.drawing } : {}),
    ...(typeof saved.requestSearch === 'string' && { requestSearch: saved.requestSearch }),
  };
}

function subjectOf({ selection }: SavedView): Subject | undefined {
  if (selection?.kind === 'object' && typeof selection.object === 'string') {
    return { kind: 'object', object: selection.object, scene: clusterNow };
  }
  if (selection?.kind === 'component' && typeof selection.component === 'string') {
    return { kind: 'component', component: migrateComponentName(selection.component), scene: clusterNow };
  }
  return undefined;
}

function areTabs(tabs: SavedView['tabs']): tabs is ViewData['tabs'] {
  const isTab = (tab: unknown) => tab === 'application' || tab === 'cluster';
  return isTab(tabs?.tab) && isTab(tabs?.ownTab ?? tabs?.tab) && typeof tabs?.task === 'string';
}

function isScrolled(place: { readonly key: unknown; readonly top: unknown } | undefined): boolean {
  return typeof place?.key === 'string' && typeof place.top === 'number';
}

const scrollPauseMs = 300;

/** The page may be hidden at any moment, so each choice is saved at once. Only scrolling waits for a pause. */
export function saveChanges(store: ViewStore, editor: EditorApi, awaited: () => SavedPast | undefined): void {
  let saved = '';
  let scroll = store.state.scroll;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = (): void => {
    const next = { ...toSaved({ ...store.state, scroll }), ...awaited() };
    const text = JSON.stringify(next);
    if (text === saved) return;
    saved = text;
    editor.setState(next);
  };
  const saveScroll = (): void => {
    timer = undefined;
    scroll = store.state.scroll;
    save();
  };
  store.subscribe(() => {
    if (saved === '') scroll = store.state.scroll;
    if (scroll !== store.state.scroll) timer ??= setTimeout(saveScroll, scrollPauseMs);
    save();
  });
}
