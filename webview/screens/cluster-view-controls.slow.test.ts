// Tests the whole view as a user operates it: which parts each size has, the mouse, the keys, lessons, faults and
// errors.
import { describe, expect, test, vi } from 'vitest';
import { labState } from '../dev/scene.ts';
import { pictureOf, selectedName } from '../store/subject.ts';
import { button, click, find, fire, measure, pass, press, texts } from '../testing/browser.ts';
import { choose, offered } from '../testing/frame.ts';
import { openView, type ViewOptions } from '../testing/open-view.ts';
import * as the from '../testing/pictures.ts';

/** The smallest picture, so that tests are fast. */
const LOW: ViewOptions = { width: 600, height: 400 };
const diagram = (name: string): unknown => Reflect.get(find('kl-architecture'), name);
const parts = () =>
  [...document.querySelectorAll('kl-architecture,kl-sequence,kl-card,kl-explain,kl-text,kl-requests')]
    .map(({ localName }) => localName.slice(3))
    .join(' ');

test('the parts follow the size of the panel and what the user has opened', async () => {
  const view = await openView(the.smallScene, LOW);
  const seen = [parts()];
  for (const act of [
    () => choose('Sequence'),
    () => press('w'),
    () => view.resize(1800, 800),
    () => press('w'),
    () => press('t'),
    () => press('/'),
  ]) {
    await act();
    seen.push(parts());
  }
  expect(seen).toEqual([
    'architecture card',
    'sequence card',
    'sequence explain card',
    'architecture sequence explain card',
    'architecture sequence card',
    'text card',
    'requests card',
  ]);
});

test('any click ends the replay of the first action, but no replay that the user asked for', async () => {
  const view = await openView(the.smallScene, LOW);
  const steps = [];
  for (const wish of [{ isFirst: true }, { isAsked: true }] as const) {
    await view.receive({ type: 'showEpisode', episode: the.scaling, ...wish });
    steps.push(diagram('step'));
    await click('.clock-chip');
    steps.push(diagram('step'));
  }
  expect(steps).toEqual([1, 0, 1, 1]);
});

test('a click selects an object or a component, and a double click opens the YAML of an object', async () => {
  const view = await openView(the.smallScene, LOW);
  const selected = [];
  for (const target of [`[data-object="${the.NEW_POD}"]`, '[data-component=kube-scheduler]', 'h1']) {
    await click(target);
    await fire(target, 'dblclick');
    selected.push([selectedName(view.state), diagram('selected')]);
  }
  expect(selected).toEqual([the.NEW_POD, 'kube-scheduler', 'kube-scheduler'].map((name) => [name, name]));
  expect(view.sent()).toEqual(['noteSelection', 'openYaml'].map((type) => ({ type, object: the.NEW_POD })));
});

test('a double click opens the YAML of a node that has moved away after the first click', async () => {
  const view = await openView(the.smallScene, LOW);
  await click('[data-object="nodes/node-2"]', { detail: 1 });
  for (const type of ['click', 'dblclick']) await fire(`[data-object="${the.NEW_POD}"]`, type, { detail: 2 });
  expect(view.sent()).toEqual(['noteSelection', 'openYaml'].map((type) => ({ type, object: 'nodes/node-2' })));
});

describe('a lesson', () => {
  const strip = { place: 'Lesson 5, task 2 of 5', title: 'Scale `web`', hidesCauses: false };

  test('has a strip that opens it and takes the answer to its question', async () => {
    const view = await openView(the.smallScene, LOW);
    await view.editorState({
      lesson: { ...strip, question: { ask: 'Who creates `pods`?', choices: ['You', 'A controller'] } },
    });
    expect(texts('.lesson-strip legend,.lesson-strip label')).toEqual(['Who creates pods?', 'You', 'A controller']);
    await click('.lesson-task');
    find<HTMLInputElement>('input[value="1"]').checked = true;
    await fire('.lesson-strip button:not(.lesson-task)', 'keydown', { key: 'ArrowLeft' });
    expect(await fire('form', 'submit')).toBe(true);
    expect([view.sent(), pictureOf(view.state).step]).toEqual([
      [{ type: 'openLesson' }, { type: 'answerLesson', choice: 1 }],
      0,
    ]);
    measure(find('.lesson-room'), { offsetHeight: 100 });
    await view.editorState({ lesson: strip });
    await view.resize(600, 400);
    expect([texts('form'), diagram('height')]).toEqual([[], 176]);
  });

  test('opens no explanation during a drill', async () => {
    const view = await openView(the.smallScene, LOW);
    await view.editorState({ lesson: { ...strip, hidesCauses: true } });
    await press('w');
    await click(button('More'));
    expect(parts()).toBe('architecture card');
    expect(find('kl-architecture').textContent).toContain('faults are hidden');
  });

  test('hides the sequence diagram and the texts of steps during a drill', async () => {
    const view = await openView(the.smallScene, LOW);
    const revealing = () => document.querySelectorAll('kl-sequence,.step-track,.text-view ol').length;
    await choose('Sequence');
    await click(button('Previous'));
    const seen = [revealing()];
    for (const act of [
      () => view.editorState({ lesson: { ...strip, hidesCauses: true } }),
      () => view.resize(1300, 800),
      () => press('t'),
    ]) {
      await act();
      seen.push(revealing());
    }
    expect(seen).toEqual([2, 0, 0, 0]);
  });

  test('names the parts that it has taught, until the user asks for all', async () => {
    const view = await openView(the.smallScene, LOW);
    await view.editorState({ lesson: { ...strip, taught: ['kubectl', 'api'] } });
    expect([texts('.card dt'), diagram('taught')]).toEqual([
      ['kubectl', 'API server'],
      ['kubectl', 'api'],
    ]);
    expect(await offered()).toContain('Show all parts');
    await choose('Show all parts');
    expect(diagram('taught')).toBeUndefined();
  });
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
  expect([texts('[role=alert]'), texts('main>[aria-live]')]).toEqual([
    [],
    ['Settled at revision 421. 2 of 2 nodes ready, 2 of 2 pods ready.'],
  ]);
});

test('the view waits for the first picture, and takes no keys until a cluster runs', async () => {
  const view = await openView({ ...the.smallScene, live: undefined, lab: labState({ phase: 'starting' }) }, LOW);
  expect(await press(' ')).toBe(false);
  await view.lab({ phase: 'running' });
  expect(texts('kl-card')).toEqual(['Connecting to the cluster…']);
});

test('a view that was removed no longer reacts', async () => {
  const view = await openView(the.smallScene, LOW);
  const element = find('kl-cluster-view');
  element.remove();
  document.body.className = 'vscode-dark';
  await view.resize(700, 400);
  view.conductor.setTextView(true);
  await pass();
  expect([await press('t'), element.querySelector('kl-text'), element.querySelector('main')?.style.width]).toEqual([
    false,
    null,
    '600px',
  ]);
});

test('a hidden view renders without waiting for a frame, and a visible one waits', async () => {
  const view = await openView(the.smallScene, LOW);
  vi.stubGlobal('requestAnimationFrame', (act: () => void) => setTimeout(act, 100));
  await view.lab({ paused: true });
  expect(texts('.clock-chip')).toEqual(['Now']);
  await pass(100);
  expect(texts('.clock-chip')).toEqual(['Now · paused']);
  vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  await view.lab({ paused: false });
  expect(texts('.clock-chip')).toEqual(['Now']);
});

test('screen readers hear no counts before the first picture', async () => {
  const view = await openView({ ...the.smallScene, live: undefined }, LOW);
  await view.lab({ idle: false });
  await view.lab({ idle: true });
  expect(texts('main>[aria-live]')).toEqual(['Settled at revision 421.']);
});
