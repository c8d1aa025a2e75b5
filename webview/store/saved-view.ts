// Saves what the user chose and looked at, so that it is the same after the page was hidden or reloaded. The cluster is
// not saved.
import { migrateComponentName } from '../../lab-cluster/migrations/window-layout.ts';
import type { Analogy, SpanId } from '../../lab-cluster/index.ts';
import { analogies } from '../lesson/protocol.ts';
import type { Scene, Subject } from '../subjects/registry.ts';
import { areChoices } from './drawing-choices.ts';
import type { EditorApi } from './host-link.ts';
import { pictureOf, selectionOf, shownFlow } from './subject.ts';
import type { Scroll, ViewData } from './view-data.ts';
import type { ViewState } from './view-state.ts';
import type { ViewStore } from './view-store.ts';
import { migrateViewLevels } from '../../lab-cluster/migrations/view-levels.ts';
import { loadLevels, type SavedLevel, savedLevels } from './saved-levels.ts';

interface SavedView {
  readonly selection?:
    | { readonly kind: 'object'; readonly object: string }
    | { readonly kind: 'component'; readonly component: string };
  /** The instant of the picture. */
  readonly goal?: ViewData['goal'];
  /**
   * Number of the highlighted step, or 0. Earlier versions saved `step`, which counted other steps, so only their
   * instant is restored.
   */
  readonly flowStep?: number;
  /** The action of the replay. */
  readonly root?: SpanId;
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
  const flow = shownFlow(state);
  return {
    ...(selection?.kind === 'object' ? { selection: { kind: 'object', object: selection.object } } : {}),
    ...(selection?.kind === 'component' ? { selection: { kind: 'component', component: selection.component } } : {}),
    goal: state.goal,
    flowStep: pictureOf(state).step,
    ...(flow !== undefined && { root: flow.root }),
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

/** Leaves out every value of a wrong type. `root` is the request whose steps the user looked at. */
export function loadSaved(value: unknown): { readonly part: Partial<ViewState>; readonly root?: SpanId } {
  if (typeof value !== 'object' || value === null) {
    return { part: {} };
  }
  const saved: SavedView = migrateViewLevels(value);
  const levels = loadLevels(saved.levels);
  const scene = sceneOf(saved);
  const isStep = scene?.kind === 'step';
  const subject = subjectOf(saved, scene);
  const part = {
    ...(subject === undefined ? {} : { subject }),
    ...(levels.length > 0 && { levels }),
    ...preferencesOf(saved),
  };
  return isStep && typeof saved.root === 'number' ? { part, root: saved.root } : { part };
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

/** Undefined if the view was live. */
function sceneOf({ goal, flowStep: step }: SavedView): Scene | undefined {
  if (goal?.at !== 'past' || typeof goal.timeUs !== 'number') {
    return undefined;
  }
  const { timeUs } = goal;
  const isStep = typeof step === 'number' && step > 0;
  return isStep ? { kind: 'step', number: step, timeUs, walk: undefined } : { kind: 'cluster-past', timeUs };
}

function subjectOf({ selection }: SavedView, scene: Scene | undefined): Subject | undefined {
  const behind = scene ?? { kind: 'cluster-now', problem: 0 };
  if (selection?.kind === 'object' && typeof selection.object === 'string') {
    return { kind: 'object', object: selection.object, scene: behind };
  }
  if (selection?.kind === 'component' && typeof selection.component === 'string') {
    return { kind: 'component', component: migrateComponentName(selection.component), scene: behind };
  }
  return scene;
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
export function saveChanges(store: ViewStore, editor: EditorApi): void {
  let saved = '';
  let scroll = store.state.scroll;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const save = (): void => {
    const next = toSaved({ ...store.state, scroll });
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
