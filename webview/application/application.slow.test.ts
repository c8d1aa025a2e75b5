// Tests the Application tab as a user meets it: its answer, its picture, its tools and its keys.
import { describe, expect, test } from 'vitest';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Scene } from '../dev/scene.ts';
import { currentProblem, troublesOf } from '../store/current-problem.ts';
import { selectedName } from '../store/subject.ts';
import { button, click, enter, find, fire, focused, pass, press, texts, values } from '../testing/browser.ts';
import { openView, type View } from '../testing/open-view.ts';
import { loop } from '../testing/pictures.ts';
import { brokenShop, callsToDb, DB, rowOf, shop, shopScene } from '../testing/shop.ts';

async function open(scene: Scene, width = 1400): Promise<View> {
  const view = await openView(scene, { tab: 'application', width });
  await import('./application-element.ts');
  await pass();
  return view;
}

const answer = () => texts('.card-sentence')[0];
const card = (object: string) => find<SVGElement>(`g[data-part][data-object="${object}"]`);
const cards = () =>
  values('g[data-part][data-object]', 'data-object').toSorted((a, b) => String(a).localeCompare(String(b)));
const excerpt = { firstLine: 8, lines: ['  selector:', '    app: bd'], start: 9, end: 11 };
const placed = (diagram: Diagram): Diagram => ({
  ...diagram,
  problems: diagram.problems.map((problem) => ({ ...problem, place: { file: 'db.yaml', line: 9, excerpt } })),
});

describe('the answer', () => {
  const assumed = { loops: [loop('web', 1, 1, { isAssumed: true }), loop('db', 1, 1)] };
  test.each<[string, Scene, string]>([
    ['claims nothing about calls if there were none', shopScene(shop), 'All 3 workloads are ready.'],
    [
      'names what is assumed',
      shopScene(shop, callsToDb(60, 0), assumed),
      'Both workloads are ready and no calls are failing. The simulation assumes how 1 of them behaves.',
    ],
    [
      'says that it cannot see calls that no setting names',
      shopScene({ ...shop, lines: shop.lines.filter(({ role }) => role !== 'calls') }, {}, assumed),
      'Both workloads are ready. The simulation assumes how 1 of them behaves, and cannot see what it calls.',
    ],
    [
      'counts a workload in a namespace that only begins like those of the cluster',
      shopScene(shop, {}, { loops: [loop('agent', 1, 1, { namespace: 'kube-shop' })] }),
      'agent is ready.',
    ],
    [
      'counts an assumed workload in kube-system',
      shopScene(shop, {}, { loops: [loop('driver', 1, 1, { namespace: 'kube-system', isAssumed: true })] }),
      'driver is ready. The simulation assumes how it behaves.',
    ],
    [
      'does not say "ready" while a setting names a call that may fail',
      shopScene({
        ...shop,
        lines: shop.lines.map((line) => (line.role === 'calls' ? { ...line, isBroken: true } : line)),
      }),
      'The pods are running, but calls from web to db may fail: a setting does not match the Service.',
    ],
    [
      'does not say "ready" while a port is in doubt',
      shopScene({
        ...shop,
        cards: shop.cards.map((each) => (each.key === DB ? { ...each, doubt: 'it sends to port 81' } : each)),
      }),
      'Service db may fail: it sends to port 81.',
    ],
    [
      'does not say "ready" while calls fail',
      shopScene(shop, callsToDb(60, 2)),
      'In the last 60 s, 2 of 60 calls from web to db were refused.',
    ],
    [
      'names a broken link',
      shopScene(brokenShop),
      'Service db has no endpoints: no pod has the label app=bd, but there is app=db.',
    ],
    [
      'leaves a long cause to the facts',
      shopScene(
        brokenShop,
        {},
        { problems: brokenShop.problems.map((note) => ({ ...rowOf(note), because: 'long '.repeat(20) })) },
      ),
      'Service db has no endpoints. The selector matches no pod.',
    ],
    [
      'puts the missing name into the title of a note',
      shopScene(
        {
          ...brokenShop,
          problems: brokenShop.problems.map((note) => ({
            ...note,
            title: 'No port has this name.',
            wrong: { label: 'Wants', value: 'sql' },
          })),
        },
        {},
        { problems: brokenShop.problems.map((note) => ({ ...rowOf(note), because: 'long '.repeat(20) })) },
      ),
      'Service db has no endpoints. No port has the name sql.',
    ],
    [
      'names the callers of a broken link',
      shopScene(brokenShop, callsToDb(60, 60)),
      'Service db has no endpoints. Calls from web fail.',
    ],
    [
      'names a problem that only the diagram has',
      shopScene(brokenShop, {}, { problems: [] }),
      'Service db has no endpoints: no pod has the label app=bd, but there is app=db.',
    ],
  ])('%s', async (_, scene, text) => {
    await open(scene);
    expect(answer()).toBe(text);
  });

  test('has the lines of the file and the affected calls under Explain, and opens the faulty line', async () => {
    const view = await open(shopScene(placed(brokenShop), callsToDb(60, 60)));
    await click(button('Explain'));
    expect(texts('.excerpt .faulty b,.item .item-title,.item .muted')).toEqual([
      'bd',
      'web → db',
      'All 60 calls were refused.',
    ]);
    await click(button('Edit db.yaml', '.card'));
    expect(view.sent()).toEqual([{ type: 'openSource', object: DB, file: 'db.yaml', line: 9 }]);
  });
});

test('a selected Service lists its calls, and offers to send traffic or to stop it', async () => {
  const scene = shopScene(shop, callsToDb(60, 0));
  const view = await open(scene);
  await click(card(DB));
  await click(button('Send Traffic', '.card'));
  await view.picture({ ...scene.live, trafficTo: [DB] });
  await click(button('Stop Traffic', '.card'));
  await click(button('Explain'));
  expect(texts('.item .item-title,.item .muted')).toEqual(['web → db', '60 calls, none failed.']);
  expect(view.sent()).toEqual([
    { type: 'noteSelection', object: DB },
    ...['sendTraffic', 'stopTraffic'].map((command) => ({ type: 'enter', object: DB, command })),
  ]);
});

const openProblem = () => fire('[aria-roledescription=cross]', 'keydown', { key: 'Enter' });

describe('the picture', () => {
  test('replaces only the parts that have changed', async () => {
    const view = await open(shopScene(shop));
    const contents = () => ['web', 'mailer'].map((name) => card(`deployments/shop/${name}`).firstElementChild);
    const before = contents();
    const changed = shop.cards.map((each) =>
      each.name === 'web' ? { ...each, assumed: ['Its image is unknown.'] } : each.key,
    );
    await view.receive({
      type: 'application',
      delta: { source: 'cluster', cards: changed },
      traffic: {},
      cursor: { at: 'live' },
    });
    expect(contents().map((element, index) => element === before[index])).toEqual([false, true]);
  });

  test('Enter on the current cross opens the YAML without a file, and the line that the extension names with one', async () => {
    const view = await open(shopScene(brokenShop));
    await openProblem();
    await view.editorState({ sources: [{ object: DB, file: 'db.yaml' }] });
    await view.editorState({ faultyLines: { [`${DB} ${brokenShop.problems[0]?.path.join('.')}`]: 5 } });
    await openProblem();
    expect(view.sent()).toEqual([
      { type: 'openYaml', object: DB },
      { type: 'openSource', object: DB, file: 'db.yaml', line: 5 },
    ]);
  });

  test('has no note for a link that the next object of a file may repair', async () => {
    await open(
      shopScene(brokenShop, {}, { problems: brokenShop.problems.map((note) => ({ ...rowOf(note), isNew: true })) }),
    );
    expect([answer(), texts('[data-problem]')]).toEqual(['So far, Service db has no endpoints.', []]);
  });

  test('counts a problem behind the filter, the focus or a fold, and the count shows it again', async () => {
    await open(shopScene(brokenShop));
    const all = cards();
    const hide = [
      async () => (await click(button('Filter (/)')), enter('.filter input', 'mailer', 'input')),
      async () => (
        await fire(card('deployments/shop/mailer'), 'contextmenu'),
        await click(button('More…')),
        click(button('Focus on mailer'))
      ),
      async () => (await click(button('shop')), click(button('Fold shop'))),
    ];
    const seen = [];
    for (const act of hide) {
      await act();
      seen.push(...texts('.chip.problems'));
      await click('.chip.problems');
      expect([cards(), texts('.chip.problems')]).toEqual([all, []]);
    }
    expect(seen).toEqual(['1 hidden problem', '1 hidden', '1 hidden problem']);
  });

  test('is one tab stop, in which keys select a card and its pods, copy a name, and zoom', async () => {
    const view = await open(shopScene(shop));
    const web = 'deployments/shop/web';
    card(web).focus();
    const selected = [];
    for (let turn = 0; turn < 3; turn++) selected.push((await press('Enter'), selectedName(view.state)));
    expect(selected).toEqual([web, shop.cards.find(({ key }) => key === web)?.workload?.pods[0]?.key, web]);
    await press('c', { ctrlKey: true });
    expect([view.sent().at(-1), values('.paper [tabindex="0"]', 'data-object')]).toEqual([
      { type: 'copy', text: 'web' },
      [web],
    ]);
    view.conductor.setDrawing({ level: 'names' });
    await pass();
    const zooms = [];
    for (const key of '-+++--0')
      zooms.push((await press(key), `${view.state.drawing.level} ${view.state.drawing.zoom}`));
    expect(zooms).toEqual(['names 1', 'pods 1', 'labels 1', 'labels 1.25', 'labels 1', 'pods 1', 'fit 1']);
    await press('/');
    expect(focused()).toBe('Filter by name or label');
  });

  test('says in the text view what is broken and which part calls which, and in a drill only the calls', async () => {
    const view = await open(shopScene(brokenShop, callsToDb(60, 60)));
    await press('t');
    const about = (words: RegExp) => texts('.text-view li').filter((text) => words.test(text));
    expect(texts('.text-view h2')).toEqual(['Broken', 'Namespace shop']);
    expect(
      about(/^(Service db|Deployment web):/).map((text) => text.split('. ').at(text.includes('matches') ? 1 : -1)),
    ).toEqual([
      'It has no endpoints: no pod has the label app=bd, but there is app=db',
      'Calls Service db: 60 in the last 60 s, 60 failed (refused).',
      'Its link to Deployment db is broken.',
    ]);
    await view.editorState({ lesson: { place: 'Drill', title: 'Drill', hidesCauses: true, isPageVisible: true } });
    expect([texts('.text-view h2,.lesson-strip'), about(/broken|Selects/)]).toEqual([['Namespace shop'], []]);
  });

  test('keeps the problem of a selected card as the current one', async () => {
    const view = await open(shopScene(brokenShop));
    const currentAfter = async (object: string) => (
      await view.receive({ type: 'highlight', object }), currentProblem(view.state, troublesOf(view.state, brokenShop))
    );
    expect([await currentAfter(DB), await currentAfter('deployments/shop/mailer')]).toEqual([0, -1]);
  });

  test('says how to begin while there is no application', async () => {
    const view = await open(shopScene({ ...shop, cards: [], lines: [] }));
    await click(button('Open the sample', '.no-application'));
    expect([texts('.no-application b'), view.sent()]).toEqual([['No application yet'], [{ type: 'openSample' }]]);
  });

  test('is saved with its focus', async () => {
    const view = await open(shopScene(shop));
    view.conductor.setDrawing({ focus: 'deployments/shop/mailer' });
    await view.receive({ type: 'askPicture' });
    await import('../../lab-cluster/pictures/svg-file.ts');
    await pass();
    const [svg = ''] = view.sent().map((message) => (message.type === 'savePicture' ? message.pictures[0]?.svg : ''));
    expect(['mailer', 'web'].map((name) => svg.includes(`>${name}<`))).toEqual([true, false]);
  });
});
