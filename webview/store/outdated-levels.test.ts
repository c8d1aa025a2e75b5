// Tests that a trial and a result give way to the user's next action, and are marked if the user opens them again.
import { describe, expect, test } from 'vitest';
import { labState } from '../dev/scene.ts';
import type { FolderResult } from '../protocol.ts';
import { resultStory } from '../result/result-story.ts';
import { pass } from '../testing/browser.ts';
import { connect, type View, type ViewOptions } from '../testing/open-view.ts';
import { scaling, smallScene, WEB, walkOf } from '../testing/pictures.ts';
import { basisOf, isOutdated } from './basis.ts';
import { levelOf } from './levels.ts';
import { selectedName } from './subject.ts';
import { toSaved } from './saved-view.ts';
import { initialState } from './view-state.ts';

const question = { broken: WEB };
const answers = { beginWhatIfEdit: () => ({ stage: 'done', comparison: { changes: [] } }) };
const kinds = ({ state }: View) => state.levels.map(({ kind }) => kind);
const newest = smallScene.lab.newest + 100;

async function openTrial(options: ViewOptions = {}) {
  const view = await connect(smallScene, { answers, ...options });
  await view.receive({ type: 'tryEdit', question });
  expect(levelOf(view.state, 'trial')?.state?.stage).toBe('done');
  return view;
}

describe('a trial', () => {
  test.each<[string, (view: View) => Promise<void>]>([
    ['an Apply', (view) => view.receive({ type: 'showEpisode', episode: scaling })],
    ['a command in the terminal', (view) => view.lab({ newest })],
    ['a fault', (view) => view.receive({ type: 'showFault' })],
    ['a rewind', (view) => view.lab({ past: { timeline: 9, bookmarks: [] } })],
    ['a request of the editor', (view) => view.receive({ type: 'showPacket', walk: walkOf([]) })],
    ['a click in the tree', (view) => view.receive({ type: 'highlight', object: WEB })],
  ])('gives way to %s, and can be opened again', async (_name, act) => {
    const view = await openTrial();
    await act(view);
    expect(kinds(view)).toEqual([]);
    view.conductor.boxes.whatIfs.showLastTrial();
    await pass();
    expect(kinds(view)).toEqual(['trial']);
  });

  test('stays while time passes, and while the cursor moves in its file', async () => {
    const view = await openTrial();
    await view.lab({ revision: 999, timeUs: smallScene.lab.timeUs + 60_000_000 });
    await view.receive({ type: 'highlight', object: WEB, isCursor: true });
    expect(kinds(view)).toEqual(['trial']);
  });

  test('ends when a lesson begins', async () => {
    const view = await openTrial();
    await view.editorState({ lesson: { place: 'Task 1', title: 'Run a pod', hidesCauses: false } });
    expect(kinds(view)).toEqual([]);
  });

  test('is out of date after a command, but not after a click in the tree', async () => {
    const view = await openTrial();
    const isLastOutdated = () => view.state.lastTrial && isOutdated(view.state.lastTrial.basis, view.state.lab);
    await view.receive({ type: 'highlight', object: WEB });
    expect(selectedName(view.state)).toBe(WEB);
    expect(isLastOutdated()).toBe(false);
    await view.lab({ newest });
    expect(isLastOutdated()).toBe(true);
  });

  test.each([
    ['runs again if nothing has happened', smallScene.lab.newest, ['trial']],
    ['runs again in a cluster that has restarted', 0, ['trial']],
    ['gives way to a command that the user has run meanwhile', newest, []],
  ])('in a reloaded page %s', async (_name, newestNow, expected) => {
    const trial = { kind: 'trial', question, basis: basisOf(smallScene.lab) } as const;
    const saved: unknown = JSON.parse(JSON.stringify(toSaved({ ...initialState, levels: [trial] })));
    const lab = labState({ ...smallScene.lab, newest: newestNow });
    const view = await connect({ ...smallScene, lab }, { answers, saved, tab: 'none' });
    expect(kinds(view)).toEqual(expected);
    expect(view.asked('beginWhatIfEdit')).toHaveLength(expected.length);
  });
});

test("a folder's result gives way to a later change, and then says that it is out of date", async () => {
  const state = { type: 'untried', reason: '' } as const;
  const result: FolderResult = {
    title: 'k8s/',
    command: '',
    cluster: [],
    state,
    isOutdated: false,
    isOvertaken: false,
  };
  const view = await connect(smallScene);
  await view.editorState({ result });
  await view.receive({ type: 'showResult' });
  const overtaken = { ...result, isOvertaken: true };
  await view.editorState({ result: overtaken });
  expect(kinds(view)).toEqual([]);
  view.conductor.showResult();
  await view.editorState({ waitingToOpen: 'Waiting' });
  expect(kinds(view)).toEqual(['result']);
  expect(resultStory(overtaken, []).sentence).toContain('out of date');
});

test('a request from a shell does not slip in below a film', async () => {
  const view = await connect(smallScene);
  await view.receive({ type: 'showFilm' });
  await view.receive({ type: 'packetSeen', walk: walkOf([]) });
  view.conductor.films.hide();
  expect(view.state.subject.kind).toBe('cluster-now');
});
