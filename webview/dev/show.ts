// Brings the view of the development page into a state, and waits until it has drawn that state.
import type { EditQuestion } from '../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { PartKind } from '../../lab-cluster/pictures/flow-types.ts';
import type { Tab } from '../protocol.ts';
import { shownFlow, subjectKey } from '../store/subject.ts';
import type { ClusterView } from '../screens/cluster-view.ts';
import type { LiveLab } from './live-lab-types.ts';
import type { Scene } from './scene.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import { shownRequest } from '../store/shown-request.ts';
import type { PathPlace } from '../../lab-cluster/pictures/request/request-types.ts';
import { levelOf } from '../store/levels.ts';

export interface Wish {
  readonly tab?: Tab;
  /** Its number, or the part or the beginning of the name of its actor. */
  readonly step?: number | string;
  readonly select?: string | undefined;
  /** Keeps the packet that was just sent. */
  readonly packet?: boolean;
  /** Replays the newest refused command. A read is no episode, so only its dot opens it. */
  readonly refused?: boolean;
  readonly place?: PathPlace;
  readonly open?: boolean;
  readonly box?: BoxAddress;
  /** Opens the What if of the box. With a field, it also runs. */
  readonly tryEdit?: EditQuestion;
  readonly whatIf?: { readonly field?: string; readonly value?: string };
  readonly sequence?: boolean;
  readonly text?: boolean;
  readonly legend?: boolean;
  /** Shows the result of the newest folder, or keeps what its Open has shown. */
  readonly report?: 'result' | 'known';
  readonly taught?: readonly PartKind[];
  readonly drill?: boolean;
  readonly atUs?: number | undefined;
}

/** Waits until a new view has the state of its cluster, and the picture and the replay of its scene. */
export async function untilLoaded(view: ClusterView, scene: Scene | undefined): Promise<void> {
  const { store } = view;
  const phase = scene === undefined ? 'running' : scene.lab?.phase;
  await until(() => store.state.lab?.phase === phase);
  if (phase === 'running') {
    await until(() => store.state.hasPicture && document.querySelector('.time-bar') !== null);
    if (scene?.episode !== undefined && scene.flow !== undefined) await until(() => store.state.flow !== undefined);
  }
  await view.updateComplete;
}

/** Returns the number of steps. */
export async function show(view: ClusterView, live: LiveLab | undefined, wish: Wish): Promise<number> {
  const { conductor, store } = view;
  const { step = 0, select, taught, drill = false } = wish;
  if (wish.packet !== true) conductor.returnToLive();
  if (wish.report === 'result') conductor.showResult();
  else if (wish.report === undefined && shownRequest(store.state) === undefined)
    conductor.chooseTab(wish.tab ?? 'cluster');
  conductor.setTextView(wish.text === true);
  conductor.setSwitches({ showsSequence: wish.sequence === true });
  const strip = { place: '', title: '', hidesCauses: drill, isPageVisible: true, ...(taught && { taught }) };
  store.dispatch({ do: 'editorState', changes: { lesson: taught || drill ? strip : undefined } });
  if (wish.legend === true) conductor.showLegend();
  if (store.state.lab?.phase !== 'running') return 0;
  await until(() =>
    shownRequest(store.state)
      ? document.querySelector('kl-box,.box-text,kl-sequence') !== null
      : hasNewestFlow(view, live),
  );
  if (wish.refused === true) await showRefused(view, live);
  const steps = shownFlow(store.state)?.steps ?? [];
  const number =
    typeof step === 'number'
      ? step
      : steps.find(({ actors: [{ part, name }] }) => part === step || name?.startsWith(step))?.number;
  if (number === undefined) throw new Error(`the replay has no step of ${step}`);
  if (number > 0) conductor.goToStep(number);
  if (wish.place !== undefined) conductor.replays.goToPlace(wish.place);
  if (wish.atUs !== undefined) conductor.lookAt(wish.atUs);
  if (select !== undefined) (/^[a-z]+s\//.test(select) ? conductor.selectObject : conductor.selectComponent)(select);
  await until(() => {
    const { state } = store;
    const isCurrent =
      state.goal.at === 'past' || state.lab?.paused !== true || state.picture.revision >= state.lab.revision;
    const hasData =
      (select !== 'etcd' || state.keys.listing !== undefined) &&
      ((wish.tab !== 'application' && !wish.report) || state.application !== undefined);
    return (
      isCurrent &&
      hasData &&
      JSON.stringify(state.goal) === JSON.stringify(state.cursor) &&
      state.explained === subjectKey(state)
    );
  });
  if (wish.report === 'result') await until(() => hasNewestDiagram(view, live));
  if (wish.box !== undefined) {
    conductor.boxes.open(wish.box);
    await until(() => levelOf(store.state, 'box')?.box !== undefined && document.querySelector('.box-screen') !== null);
  }
  if (wish.tryEdit !== undefined) await showEdit(view, wish.tryEdit);
  if (wish.whatIf !== undefined) await showWhatIf(view, wish.whatIf);
  if (store.state.isExplained !== (wish.open === true)) conductor.toggleExplain();
  await until(() => store.state.explained === subjectKey(store.state));
  await view.updateComplete;
  return steps.length;
}

async function showRefused({ conductor, store }: ClusterView, live: LiveLab | undefined): Promise<void> {
  const root = (await live?.call('actions', { limit: 1 }))?.find(({ kind }) => kind === 'refused')?.root ?? 0;
  conductor.replays.showAction(root);
  await until(() => shownFlow(store.state)?.root === root);
}

async function showEdit({ conductor, store }: ClusterView, question: EditQuestion): Promise<void> {
  conductor.boxes.whatIfs.tryEdit(question);
  await until(() => levelOf(store.state, 'trial')?.state?.stage !== 'running');
  await until(() => levelOf(store.state, 'trial')?.file !== undefined);
}

async function showWhatIf(
  { conductor, store }: ClusterView,
  { field, value }: NonNullable<Wish['whatIf']>,
): Promise<void> {
  const { whatIfs } = conductor.boxes;
  const open = () => levelOf(store.state, 'whatIf');
  await until(() => levelOf(store.state, 'box')?.isMissing === false);
  whatIfs.choose();
  await until(() => open() !== undefined);
  if (field === undefined) return;
  whatIfs.set({ field, typed: value === undefined ? {} : { [field]: value } });
  whatIfs.run();
  await until(() => open()?.state?.stage !== 'running');
  await until(() => open()?.file !== undefined || open()?.state?.stage === 'refused');
}

/** Asks the cluster itself, because the view's copy of its state can be late too. */
async function hasNewestFlow({ store }: ClusterView, live: LiveLab | undefined): Promise<boolean> {
  const [newest] = (await live?.call('episodes', { limit: 1 })) ?? [];
  if (live === undefined || newest === undefined) return true;
  const { root, steps } = await live.call('flow', { root: newest.root });
  return store.state.flow?.root === root && store.state.flow.steps.at(-1)?.atUs === steps.at(-1)?.atUs;
}

/** The diagram follows the cluster at its own pace. */
async function hasNewestDiagram({ store }: ClusterView, live: LiveLab | undefined): Promise<boolean> {
  const newest = await live?.call('application', {});
  return newest === undefined || sortedJson(store.state.application?.diagram) === sortedJson(newest.diagram);
}

/** A diagram that is put together from changes has its fields in another order. */
function sortedJson(value: unknown): string {
  return JSON.stringify(value, (_key, part: unknown) =>
    part?.constructor === Object
      ? Object.entries(part)
          .filter(([, field]) => field !== undefined)
          .toSorted(([a], [b]) => (a < b ? -1 : 1))
      : part,
  );
}

async function until(isReached: () => boolean | Promise<boolean>): Promise<void> {
  for (let polls = 0; !(await isReached()); polls++) {
    if (polls === 1200) throw new Error(`the view did not reach the state: ${String(isReached)}`);
    await new Promise((resolve) => setTimeout(resolve, 80));
  }
}
