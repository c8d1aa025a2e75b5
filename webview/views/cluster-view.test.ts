// Tests the whole view as a user operates it: which parts each size has, the mouse, the keys, lessons, faults and errors.
import { describe, expect, test, vi } from 'vitest';
import { labState } from '../dev/scene.ts';
import { pictureOf, selectedName } from '../store/subject.ts';
import { button, click, find, fire, measure, pass, press, texts, values } from '../testing/browser.ts';
import { openView, type ViewOptions, withPicture } from '../testing/open-view.ts';
import { outline, Story } from '../testing/outline.ts';
import * as the from '../testing/pictures.ts';

/** The smallest picture, so that tests are fast. */
const LOW: ViewOptions = { width: 600, height: 400 };
const stage = <Field>(name: string): Field => Reflect.get(find('kl-stage'), name) as Field;
const rows = () => find('main').style.gridTemplateRows;

/** The grid, and for each part its tag and the classes of its content. */
function parts(): readonly string[] {
  const shown = [...find('main').children].slice(2, -3).map((part) => {
    const inner = part.firstElementChild;
    const more = ['.answer', '.answer-facts', '.why-button', '.explanation', '.choice>*', '.loops.tall'].flatMap((name) => {
      const found = part.querySelector(name);
      return found === null ? [] : outline(`${part.localName} ${name}`, '*').slice(0, 1);
    });
    return [
      part.localName,
      part.getAttribute('style'),
      inner?.className.trim() || inner?.localName,
      inner?.getAttribute('aria-label'),
      ...more,
    ];
  });
  const grid = `columns ${find('main').style.gridTemplateColumns}, rows ${rows()}`;
  return [grid, ...shown.map((words) => words.filter(Boolean).join(' | '))];
}

describe('the parts of the view', () => {
  test('follow the size of the panel, the subject and what the user has opened', async () => {
    const view = await openView(the.smallScene, LOW);
    const story = new Story();
    const note = (title: string) => story.add(title, parts());
    note('600 × 400');
    await click(button('Details'));
    note('the explanation is open');
    await press('w');
    await click(button('Open the trace'));
    note('the trace is open');
    await click(button('Close the trace'));
    for (const [width, height] of [
      [400, 700],
      [700, 620],
      [880, 1100],
      [1200, 800],
    ] as const) {
      await press('End');
      await view.resize(width, height);
      await press('ArrowLeft');
      note(`a step at ${width} × ${height}`);
    }
    await press('w');
    await press('End');
    note('live, where W has no effect');
    expect(view.state.isExplained).toBe(false);
    await press('t');
    note('the text view');
    await press('/');
    note('past requests');
    await story.matches(import.meta.dirname, 'parts');
  });

  test('leave room for the longest answer among the steps, and for the link to a file', async () => {
    const long = the.rejected('the name of this object is not valid, '.repeat(4));
    const view = await openView({ ...the.smallScene, episode: long }, { width: 500, height: 700 });
    const seen = [[rows(), values('.answer', 'style')]];
    await press('ArrowLeft');
    await press('ArrowLeft');
    seen.push([rows(), values('.answer', 'style')]);
    await press('End');
    await view.lab({ newest: 0 });
    await view.picture({ ...the.small, pods: [the.webPod('a', 'node-1', { ...the.crashing, workload: '' })] });
    seen.push([rows(), values('.answer', 'style')]);
    await click('[data-component=kubectl]');
    seen.push([rows(), values('.answer', 'style')]);
    const story = new Story();
    story.add('a problem, the first step, a problem with a file, a selection', seen.map(String));
    await story.matches(import.meta.dirname, 'answer-room');
  });

  test('keep the form when pods are added, and change it when the user chooses the other one', async () => {
    const crowded = (pods: number, nodes = 3) => ({
      ...the.nodes(nodes),
      pods: [1, 2, 3].flatMap((number) => the.webPods(number === 1 ? pods : 4, `node-${number}`)),
    });
    const view = await openView(withPicture(the.smallScene, crowded(4)), { width: 1000, height: 600 });
    const forms = [find('kl-stage>*').localName];
    for (const picture of [crowded(5), crowded(4), crowded(5, 4)]) {
      await view.picture({ ...the.small, ...picture });
      forms.push(find('kl-stage>*').localName);
    }
    for (const item of ['Nodes below the API server', 'Nodes beside the API server']) {
      await click('[aria-label=More]');
      await click(button(item));
      forms.push(find('kl-stage>*').localName);
    }
    expect(forms).toEqual([...Array(4).fill('kl-sideways'), 'kl-upright', 'kl-sideways']);
  });

  test('show the activity instead of the trace among tiles, except for a step or a packet', async () => {
    const scene = withPicture(the.smallScene, {
      pods: [...the.webPods(31, 'node-1'), the.webPod('a', 'node-2', { workload: 'jobs/shop/a' })],
    });
    const view = await openView({ ...scene, spans: the.scaling.spans });
    await view.lab({ revision: 422 });
    await pass(1000);
    expect([texts('kl-activity .lane').length, rows()]).toEqual([10, '36px 508px 40px 216px']);
    const chosen = [];
    for (const object of ['pods/shop/web-7d9f8c6b5-a', 'pods/other/web-7d9f8c6b5-a', 'nodes/node-1', the.WEB, 'namespaces/shop']) {
      await fire('canvas', 'pick-object', { detail: object });
      chosen.push(stage('chosen'));
    }
    expect(chosen).toEqual(['jobs/shop/a', '', '', the.WEB, '']);
    await fire('canvas', 'open-object', { detail: the.NEW_POD });
    expect(view.sent().at(-1)).toEqual({ type: 'openYaml', object: the.NEW_POD });
    await view.receive({ type: 'showPacket', walk: the.walkOf(['client']) });
    expect(texts('kl-activity')).toEqual([]);
    await press('Escape');
    await view.receive({ type: 'showEpisode', episode: the.scaling });
    expect(texts('kl-activity')).toEqual([]);
  });
});

test('a click selects an object or a component, and a double click opens the YAML of an object', async () => {
  const view = await openView(the.smallScene, LOW);
  const selected = [];
  for (const target of [`[data-object="${the.NEW_POD}"] .name`, '[data-component=kube-scheduler] b', 'h1']) {
    await click(target);
    await fire(target, 'dblclick');
    selected.push([selectedName(view.state), stage('selected')]);
  }
  expect(selected).toEqual([the.NEW_POD, 'kube-scheduler', 'kube-scheduler'].map((name) => [name, name]));
  expect(view.sent()).toEqual(['selected', 'openYaml'].map((type) => ({ type, object: the.NEW_POD })));
});

test('the bar has the live revision and clock, and in the past those of the picture with their age', async () => {
  const view = await openView(
    { ...the.smallScene, pasts: [{ timeUs: 0, picture: { ...the.small, revision: 400 } }] },
    { width: 920, height: 400 },
  );
  await view.lab({ revision: 425, idle: false });
  expect([texts('.clock,.revision'), stage('idle')]).toEqual([['00:04:32', 'revision 425'], false]);
  await view.receive({ type: 'showPast', timeUs: the.small.timeUs - 2_500_000 });
  expect(texts('.age')).toEqual(['You are looking at revision 400, 2.5 s ago']);
});

describe('a step', () => {
  test('follows the newest pod of the steps so far, and plays its messages once', async () => {
    const view = await openView(the.smallScene, LOW);
    const seen = [];
    for (const step of [2, 3, 3, 5]) {
      view.conductor.goToStep(step);
      await pass();
      seen.push([stage('followed'), texts('.message').length]);
      await pass(1000);
    }
    expect(seen).toEqual([
      ['', 2],
      [the.NEW_POD, 2],
      [the.NEW_POD, 0],
      [the.NEW_POD, 1],
    ]);
    view.conductor.goToTraceStep(12);
    await pass();
    expect(stage('followed')).toBe(the.NEW_POD);
  });

  test('plays no messages while the user drags the scrubber', async () => {
    const view = await openView(the.smallScene, LOW);
    await fire('kl-stage', 'scrub', { detail: true });
    view.conductor.goToStep(2);
    await pass();
    expect([texts('.message'), stage('moving')]).toEqual([[], false]);
  });

  test('that arrives while the live cluster works plays its messages, and earlier steps do not play again', async () => {
    let episode = { ...the.scaling, root: 2, spans: the.scaling.spans.slice(0, 4) };
    const view = await openView(the.smallScene, { ...LOW, answers: { episodes: () => [episode], episode: () => episode } });
    const played = async (spans: number, root: number, idle = false) => {
      episode = { ...episode, root, spans: the.scaling.spans.slice(0, spans) };
      await view.lab({ revision: spans, newest: root, idle });
      const shapes = values('.message', 'class').map((classes) => classes?.split(' ')[1]);
      await pass(2000);
      return shapes;
    };
    expect([await played(9, 2), await played(4, 3), await played(9, 3, true)]).toEqual([['watch', 'request'], ['request', 'commit'], []]);
  });

  test('has its instant in the trace, and an open request grows with the clock', async () => {
    const open = { ...the.scaling, spans: the.scaling.spans.slice(0, 2).map((span) => ({ ...span, endUs: -1 })) };
    const view = await openView({ ...the.smallScene, episode: open }, { width: 1000, height: 700 });
    const trace = () => ['cursorUs', 'nowUs', 'choiceWidth'].map((name) => Reflect.get(find('kl-trace'), name) as number);
    expect(trace()).toEqual([-1, the.small.timeUs, 210]);
    await view.receive({ type: 'showEpisode', episode: the.scaling });
    expect([trace(), texts('.sheet .label:not(.on-band)')]).toEqual([
      [the.scaling.startUs + 19_000, 0, 210],
      ['1', '2', '3', '4', '5'],
    ]);
  });
});

describe('a lesson', () => {
  const strip = { place: 'Lesson 5, task 2 of 5', title: 'Scale `web`', hidesCauses: false };

  test('has a strip that opens it and takes the answer to its question', async () => {
    const view = await openView(the.smallScene, LOW);
    await view.receive({ type: 'lesson', strip: { ...strip, question: { ask: 'Who creates `pods`?', choices: ['You', 'A controller'] } } });
    const story = new Story();
    story.show('with a question', '.lesson-strip');
    await story.matches(import.meta.dirname, 'lesson-strip');
    expect(rows()).toMatch(/^max-content /);
    await click('.lesson-task');
    find<HTMLInputElement>('input[value="1"]').checked = true;
    await fire('.lesson-strip button:not(.lesson-task)', 'keydown', { key: 'ArrowLeft' });
    expect(await fire('form', 'submit')).toBe(true);
    expect([view.sent(), pictureOf(view.state).step]).toEqual([[{ type: 'openLesson' }, { type: 'answerLesson', choice: 1 }], 0]);
    measure(find('.lesson-room'), { offsetHeight: 100 });
    await view.receive({ type: 'lesson', strip });
    await view.resize(600, 400);
    expect([texts('form'), rows()]).toEqual([[], 'max-content 56px 168px 40px']);
  });

  test('hides faults and causes during a drill', async () => {
    const view = await openView(withPicture(the.smallScene, { faults: [the.fault(1, 'slow', { machines: ['node-1'] })] }), LOW);
    await view.receive({ type: 'lesson', strip: { ...strip, hidesCauses: true } });
    expect([texts('.fault-strip,.answer'), values('.hidden-causes', 'style'), texts('.upright-header')[0]]).toEqual([
      [],
      [''],
      'node-1 3.0 CPU free',
    ]);
    await view.resize(1200, 600);
    expect(values('.hidden-causes', 'style')).toEqual(['grid-column: 2; grid-row: 2/-1;']);
  });
});

test('active faults are listed with their repairs, which the past does not offer', async () => {
  const faults = [the.fault(1, 'slow', { machines: ['node-1'] }), the.fault(2, 'pause', { processes: ['kube-scheduler'] })];
  const view = await openView(withPicture(the.smallScene, { faults }), LOW);
  expect([texts('.fault-strip li'), texts('.upright-header')[0]]).toEqual([
    ['Fault slow Repair', 'Fault pause Repair', 'Repair all'],
    'node-1 slow',
  ]);
  expect(rows()).toMatch(/^max-content /);
  for (const name of ['Fault pause', 'Repair: Fault slow', 'Repair all']) await click(button(name));
  expect(view.sent()).toEqual([
    { type: 'showFaultReport', id: 2 },
    { type: 'repairFault', id: 1 },
    { type: 'repairFault', id: 'all' },
  ]);
  await view.receive({ type: 'showPast', timeUs: 1 });
  expect(texts('.fault-strip li')).toEqual(['Fault slow', 'Fault pause']);
  await view.receive({ type: 'showLive' });
  await view.picture({ ...the.small, faults: faults.slice(1) });
  expect(texts('.fault-strip li')).toEqual(['Fault pause Repair']);
  expect(
    document.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules]).filter(({ cssText }) => cssText.includes('kube-scheduler')),
  ).toHaveLength(1);
  await view.picture(the.small);
  expect(texts('.fault-strip')).toEqual([]);
});

test('an error of the cluster stays on screen until the user closes it, and screen readers hear when it has settled', async () => {
  const fail = () => {
    throw new Error('The cluster has stopped.');
  };
  const view = await openView(the.smallScene, { ...LOW, answers: { pause: fail } });
  await press(' ');
  expect(texts('[role=alert]')).toEqual(['The cluster has stopped.']);
  await click(button('Close this message'));
  await view.lab({ idle: false });
  await view.lab({ idle: true });
  expect([texts('[role=alert]'), texts('[aria-live]')]).toEqual([[], ['Settled at revision 421. 2 of 2 nodes ready, 2 of 2 pods ready.']]);
});

test('the view waits for the first picture, and takes no keys until a cluster runs', async () => {
  const view = await openView({ ...the.smallScene, live: undefined, lab: labState({ phase: 'starting' }) }, LOW);
  expect(await press(' ')).toBe(false);
  await view.lab({ phase: 'running' });
  expect(texts('kl-stage,.start-panel b')).toEqual(['Starting your cluster']);
});

test('a new theme makes the tiles paint again, and a view that was removed no longer reacts', async () => {
  const view = await openView(the.smallScene, LOW);
  document.body.className = 'vscode-light';
  await pass();
  expect(stage('themeVersion')).toBe(1);
  const element = find('kl-cluster-view');
  element.remove();
  document.body.className = 'vscode-dark';
  await view.resize(700, 400);
  view.conductor.setTextView(true);
  await pass();
  expect([await press('t'), element.querySelector('kl-text'), element.querySelector('main')?.style.width]).toEqual([false, null, '600px']);
});

test('a hidden view renders without waiting for a frame, and a visible one waits', async () => {
  const view = await openView(the.smallScene, LOW);
  vi.stubGlobal('requestAnimationFrame', (act: () => void) => setTimeout(act, 100));
  await view.lab({ paused: true });
  expect(texts('.live')).toEqual(['Live']);
  await pass(100);
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  await view.lab({ paused: false, phase: 'starting' });
  expect(texts('.live')).toEqual(['Starting']);
});

test('screen readers hear no counts before the first picture', async () => {
  const view = await openView({ ...the.smallScene, live: undefined }, LOW);
  await view.lab({ idle: false });
  await view.lab({ idle: true });
  expect(texts('[aria-live]')).toEqual(['Settled at revision 421.']);
});
