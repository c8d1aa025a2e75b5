// Tests which tab is shown, and that a tab off screen costs nothing.
import { expect, test } from 'vitest';
import { empty } from '../dev/written.ts';
import type { LessonStrip } from '../protocol.ts';
import { shownApplication } from '../store/application.ts';
import { troubledTabs } from '../store/current-problem.ts';
import { firstChoices } from '../store/drawing-choices.ts';
import { loadSaved, toSaved } from '../store/saved-view.ts';
import { captionOf, selectedName } from '../store/subject.ts';
import { shownTab } from '../store/tabs.ts';
import { pass } from '../testing/browser.ts';
import { connect } from '../testing/open-view.ts';
import { nodes, scaling, smallScene } from '../testing/pictures.ts';
import { brokenShop, callsToDb, DB, rowOf, shop, shopScene } from '../testing/shop.ts';

const task = (title: string, part: Partial<LessonStrip> = {}): LessonStrip => ({
  place: 'Lesson 1',
  title,
  hidesCauses: false,
  ...part,
});

test('the replay of Apply visits the Architecture picture, and ends with the application', async () => {
  const view = await connect(smallScene, { tab: 'none' });
  const tabs = [shownTab(view.state)];
  await view.receive({ type: 'showEpisode', episode: scaling, isAsked: true });
  tabs.push(shownTab(view.state));
  await pass(13_000);
  expect([...tabs, shownTab(view.state), view.state.goal.at]).toEqual([
    'application',
    'cluster',
    'application',
    'live',
  ]);
});

test.each(['application', 'cluster'] as const)(
  'after a click on %s during a replay, this and later replays stay there',
  async (tab) => {
    const view = await connect(smallScene, { tab: 'none' });
    await view.receive({ type: 'showEpisode', episode: scaling, isAsked: true });
    view.conductor.chooseTab(tab);
    const during = [shownTab(view.state), view.state.playing];
    await pass(13_000);
    const after = shownTab(view.state);
    await view.receive({ type: 'showEpisode', episode: scaling, isAsked: true });
    expect([during, after, shownTab(view.state)]).toEqual([[tab, true], tab, tab]);
  },
);

test('a task chooses its tab once, also across a reload of the page', async () => {
  const view = await connect(smallScene, { tab: 'none' });
  const after = async (strip: LessonStrip) => (await view.editorState({ lesson: strip }), shownTab(view.state));
  const first = await after(task('One', { picture: 'cluster' }));
  view.conductor.chooseTab('application');
  const { tabs } = loadSaved(JSON.parse(JSON.stringify(toSaved(view.state)))).part;
  expect(tabs).toEqual(view.state.tabs);
  const later = [
    await after(task('One', { picture: 'cluster', isPageVisible: true })),
    await after(task('Two', { picture: 'cluster' })),
  ];
  expect([first, ...later]).toEqual(['cluster', 'application', 'cluster']);
});

test('saved tabs and choices of a wrong type are left out', () => {
  expect(
    loadSaved({
      tabs: { tab: 'other', task: '' },
      drawing: { level: 'pods', zoom: 0, toggled: [], focus: '', filter: '' },
    }).part,
  ).toEqual({});
});

test('a selected node is shown in the Architecture picture until the selection ends, but not one that the tree only highlights', async () => {
  const view = await connect(smallScene, { tab: 'application' });
  await view.receive({ type: 'highlight', object: 'nodes/node-1' });
  const tabs = [shownTab(view.state)];
  view.conductor.selectObject('nodes/node-1');
  tabs.push(shownTab(view.state));
  view.conductor.clear();
  await pass();
  expect([...tabs, shownTab(view.state)]).toEqual(['application', 'cluster', 'application']);
});

test.each(['application', 'cluster'] as const)(
  'the cursor in a manifest selects only what the tab %s has',
  async (tab) => {
    const view = await connect(shopScene(shop), { tab });
    const web = 'deployments/shop/web';
    const after = async (object: string) => (
      await view.receive({ type: 'highlight', object }), selectedName(view.state)
    );
    expect([await after('deployments/shop/unapplied'), await after(web)]).toEqual(['', web]);
  },
);

test('the cursor in a manifest leaves the caption about the cluster, but moves a selection', async () => {
  const view = await connect(shopScene(shop), { tab: 'application' });
  const [web, db] = ['deployments/shop/web', 'services/shop/db'];
  await view.receive({ type: 'highlight', object: web, isCursor: true });
  expect([view.state.subject.kind, view.state.underCursor]).toEqual(['cluster-now', web]);
  view.conductor.selectObject(db);
  await view.receive({ type: 'highlight', object: web, isCursor: true });
  expect([selectedName(view.state), view.state.underCursor]).toEqual([web, '']);
});

test('the choices in the picture outlast a reload while a cluster starts, but not their cluster', async () => {
  const drawing = { ...firstChoices, focus: 'deployments/shop/web', filter: 'web' };
  const view = await connect(empty, { saved: { drawing } });
  await view.lab({ phase: 'starting' });
  await view.lab({ phase: 'running' });
  expect([view.state.drawing, view.state.endedClusters]).toEqual([drawing, 0]);
  await view.lab({ phase: 'starting' });
  await view.receive({ type: 'state', state: null });
  expect([view.state.drawing, view.state.endedClusters]).toEqual([firstChoices, 1]);
});

test('each tab has a dot for its own problems, except in a drill, and a stopped component offers the Architecture picture', async () => {
  const view = await connect(
    shopScene(brokenShop, {}, { nodes: nodes(1).nodes.map((row) => ({ ...row, ready: 'Unknown' })) }),
    {
      tab: 'application',
    },
  );
  expect([troubledTabs(view.state), captionOf(view.state).offer]).toEqual([
    ['cluster', 'application'],
    { label: 'Show in Architecture', do: 'visitArchitecture' },
  ]);
  view.conductor.accept({ do: 'visitArchitecture' });
  await view.editorState({ lesson: task('Drill', { hidesCauses: true }) });
  expect([shownTab(view.state), troubledTabs(view.state)]).toEqual(['cluster', []]);
});

test('the view follows every change of the diagram only while it is on screen, at the instant of the cursor', async () => {
  const view = await connect(shopScene(shop));
  const { conductor } = view;
  const askedAfter = async (act: () => void) => (
    act(), await pass(), view.asked('followApplication').map((call) => call.replace(/^\w+ /, ''))
  );
  const [on, off] = ['{"on":true,"cursor":{"at":"past","timeUs":7}}', '{"on":false}'];
  const forFailures = (params: string) => params.replace(/}$/, ',"onlyForFailures":true}');
  await askedAfter(() => undefined);
  expect(await askedAfter(() => conductor.lookAt(7))).toEqual([forFailures(on)]);
  expect(await askedAfter(() => conductor.chooseTab('application'))).toEqual([on]);
  expect(await askedAfter(() => conductor.feeds.setVisible(false))).toEqual([off]);
  expect(await askedAfter(() => conductor.feeds.setVisible(true))).toEqual([on]);
  expect(await askedAfter(conductor.returnToLive)).toEqual(['{"on":true,"cursor":{"at":"live"}}']);
  expect(await askedAfter(() => conductor.chooseTab('cluster'))).toEqual([
    forFailures('{"on":true,"cursor":{"at":"live"}}'),
  ]);
  expect(shownApplication(view.state)).toBeUndefined();
});

test('the caption beside the Architecture picture does not say "ready" while calls fail', async () => {
  const view = await connect(shopScene(shop, callsToDb(60, 2)), { tab: 'cluster' });
  await pass();
  expect(captionOf(view.state)).toMatchObject({
    tone: 'bad',
    text: 'In the last 60 s, 2 of 60 calls from **web** to **db** were refused.',
  });
});

test('the card of another problem still offers a failed request', async () => {
  const problems = brokenShop.problems.map((note) => ({ ...rowOf(note), object: 'services/shop/old' }));
  const view = await connect(shopScene(shop, callsToDb(60, 2), { problems, trafficTo: [DB] }), { tab: 'cluster' });
  await pass();
  expect(captionOf(view.state).links).toContainEqual({
    label: 'Show a failed request',
    do: 'showFailedRequest',
    object: DB,
  });
});

test('a fault opens the Architecture tab, which stays after a look at the past', async () => {
  const view = await connect(smallScene, { tab: 'none' });
  for (const message of [{ type: 'showFault' }, { type: 'showPast', timeUs: 1 }, { type: 'showLive' }] as const)
    await view.receive(message);
  expect(shownTab(view.state)).toBe('cluster');
});
