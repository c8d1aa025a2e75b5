// Tests that a page whose tab was hidden shows the same screen again, and that no file's text reaches the disk.
import { describe, expect, test } from 'vitest';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { labState } from '../dev/scene.ts';
import type { EditorState, ShownFilm } from '../protocol.ts';
import { pass } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { scaling, smallScene, WEB, walkOf } from '../testing/pictures.ts';
import { basisOf } from './basis.ts';
import { levelOf } from './levels.ts';
import { reduce } from './reduce.ts';
import { toSaved } from './saved-view.ts';
import type { ScreenMemory } from './screen-memory.ts';
import { initialState, type ViewState } from './view-state.ts';

const done = { stage: 'done', comparison: { changes: [] } };
const address = { kind: 'workload', name: WEB } as const;
const answers = {
  beginWhatIfEdit: () => done,
  beginWhatIf: () => done,
  box: () => ({ kind: 'workload', title: 'web', address }),
  whatIfFields: () => ({ trouble: '', fields: [] }),
};
const secret = { name: 'secret.yaml', text: 'stringData: { password: hunter2 }', uri: 'file:///secret.yaml' };
const question = { files: [secret], namespace: 'shop' };
const traffic: ShownFilm = {
  id: 'traffic',
  title: 'Traffic',
  film: { acts: [], pages: [], noun: undefined },
  state: 'traffic',
  firstAct: 0,
};
const kinds = ({ levels }: ViewState) => levels.map(({ kind }) => kind);

/** The state of the next page, when it has the extension's state and memory. */
function recalled(view: View, lab: Partial<LabState> = {}, changes: Partial<EditorState> = {}): ViewState {
  const loaded = reduce(initialState, { do: 'editorState', changes });
  const memory = view.memory() as ScreenMemory;
  return reduce(loaded, { do: 'recall', memory, lab: labState({ ...smallScene.lab, ...lab }) });
}

async function after(act: (view: View) => unknown): Promise<View> {
  const view = await connect(smallScene, { answers });
  await act(view);
  await pass();
  return view;
}

const tryFile = (view: View) => view.receive({ type: 'tryEdit', question });
const showRequest = (view: View) => view.receive({ type: 'showPacket', walk: walkOf([]) });

async function askInBox(view: View): Promise<void> {
  await view.receive({ type: 'showBox', box: address });
  view.conductor.boxes.whatIfs.choose();
  await pass();
  view.conductor.boxes.whatIfs.run();
}

function watchFilm({ conductor: { films } }: View): void {
  films.show(traffic);
  films.notePlace({ id: traffic.id, index: 0, second: 7, mode: 'paused' });
}

describe('a page that was hidden', () => {
  test.each<[string, (view: View) => unknown, string, readonly string[]]>([
    ['a replay', (view) => view.conductor.replays.showAction(scaling.root), 'step', []],
    ['the path of a request', showRequest, 'packet', []],
    ['Explain', (view) => view.conductor.explain(WEB), 'object', []],
    ['a What if of a file', tryFile, 'cluster-now', ['trial']],
    ['a What if in a box', askInBox, 'cluster-now', ['box', 'whatIf']],
    ['its place in a film', watchFilm, 'cluster-now', ['film']],
  ])('has %s again', async (_name, act, subjectKind, levelKinds) => {
    const view = await after(act);
    const state = recalled(view);
    const screenOf = ({ subject, levels, goal, isExplained, filmPlace }: ViewState) =>
      JSON.stringify({ subject, levels, goal, isExplained, filmPlace });
    expect([state.subject.kind, kinds(state)]).toEqual([subjectKind, levelKinds]);
    expect(screenOf(state)).toBe(screenOf(view.state));
  });

  test.each<[string, (view: View) => unknown, readonly string[]]>([
    ['a What if of a file', tryFile, []],
    ['a What if in a box', askInBox, ['box']],
    ['a request', showRequest, []],
  ])('closes %s if the user has done something newer', async (_name, act, levelKinds) => {
    const state = recalled(await after(act), { newest: smallScene.lab.newest + 1 });
    expect([state.subject.kind, kinds(state)]).toEqual(['cluster-now', levelKinds]);
    expect(state.lastTrial?.question).toEqual(act === tryFile ? question : undefined);
  });

  test('forgets its screen after a rewind, and when a lesson has begun', async () => {
    const view = await after(showRequest);
    const lesson = { place: 'Drill', title: 'Find it', hidesCauses: true };
    expect(recalled(view, { past: { timeline: 9, bookmarks: [] } }).subject.kind).toBe('cluster-now');
    expect(recalled(view, {}, { lesson }).subject.kind).toBe('cluster-now');
  });

  test('starts a run again that it had not finished', async () => {
    const runs = [new Promise(() => {}), done];
    const view = await connect(smallScene, { answers: { ...answers, beginWhatIf: () => runs.shift() } });
    await askInBox(view);
    const memory = view.memory();
    view.conductor.boxes.close();
    await view.receive({ type: 'memory', memory, lab: smallScene.lab });
    expect(levelOf(view.state, 'whatIf')?.state?.stage).toBe('done');
  });
});

describe('the saved state of a What if', () => {
  test('has the address of its file, and not the text', async () => {
    const saved = JSON.stringify((await after(tryFile)).editor.getState());
    expect(saved).toContain(secret.uri);
    expect(saved).not.toContain('hunter2');
  });

  test('reads the file again after a reload of the window', async () => {
    const trial = { kind: 'trial', question, basis: basisOf(smallScene.lab) } as const;
    const saved = toSaved({ ...initialState, levels: [trial] });
    const api = { readTriedFile: ({ uri }: { uri: string }) => Promise.resolve(`the text of ${uri}`) };
    const view = await connect(smallScene, { answers, api, saved, tab: 'none' });
    expect(view.asked('beginWhatIfEdit')).toEqual([expect.stringContaining('the text of file:///secret.yaml')]);
  });

  test('opens with the text that 0.42.0 has saved, and then drops it', async () => {
    const files = [{ name: secret.name, text: secret.text }];
    const saved = { levels: [{ kind: 'trial', question: { ...question, files }, basis: basisOf(smallScene.lab) }] };
    const view = await connect(smallScene, { answers, saved, tab: 'none' });
    expect(levelOf(view.state, 'trial')?.state?.stage).toBe('done');
    expect(JSON.stringify(view.editor.getState())).not.toContain('hunter2');
  });
});
