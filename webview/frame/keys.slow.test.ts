// Tests the keyboard shortcuts of the view.
import { expect, test } from 'vitest';
import { origin } from '../dev/rows.ts';
import { pictureOf } from '../store/subject.ts';
import { fire } from '../testing/browser.ts';
import { openView } from '../testing/open-view.ts';
import { NEW_POD, smallScene } from '../testing/pictures.ts';

async function bench() {
  const bookmarks = [1, 2].map((id) => ({
    id,
    name: '',
    timeUs: id * 1000,
    revision: id,
    isHere: true,
    isFork: false,
    isExact: true,
  }));
  const scene = { ...smallScene, lab: { ...smallScene.lab, past: { timeline: 1, bookmarks } } };
  const view = await openView(scene, { width: 600, height: 400, answers: { addBookmark: () => bookmarks[0] } });
  const press = (key: string, fields = {}, tag = 'div') =>
    fire(document.body.appendChild(document.createElement(tag)), 'keydown', { key, ...fields });
  return { view, press };
}

test.each([
  [' ', {}, 'pause'],
  ['ArrowRight', {}, 'step'],
  ['ArrowRight', { shiftKey: true }, 'skip {"ms":10000}'],
  ['b', {}, 'addBookmark {}'],
  ['B', {}, 'addBookmark {}'],
])('"%s" %j asks the cluster to %s', async (key, modifiers, request) => {
  const { view, press } = await bench();
  expect([await press(key, modifiers), view.asked()]).toEqual([true, [request]]);
});

test.each([
  [['ArrowLeft'], { subject: { kind: 'step', number: 5 }, playing: false }],
  [['F'], { subject: { kind: 'step', number: 5 } }],
  [['r'], { subject: { kind: 'step', number: 1, timeUs: origin + 8000 }, playing: true }],
  [['R', 'End'], { subject: { kind: 'cluster-now' }, playing: false }],
  [['f', 'Escape'], { subject: { kind: 'cluster-now' } }],
  [['[', '['], { goal: { timeUs: 1000 } }],
  [['[', '[', ']'], { goal: { timeUs: 2000 } }],
  [['W'], { isExplained: true }],
  [['w', 'w'], { isExplained: false }],
  [['T'], { textView: true }],
  [['/'], { levels: [{ kind: 'requests' }] }],
])('%j leads to %j', async (keys, state) => {
  const { view, press } = await bench();
  for (const key of keys) expect(await press(key)).toBe(true);
  expect(view.state).toMatchObject(state);
});

test('leaves keys to the editor, to fields, to buttons and to parts that have handled them', async () => {
  const { view, press } = await bench();
  await view.editorState({ lesson: { place: '', title: '', hidesCauses: true } });
  const taken = [
    await press('x'),
    await press('w'),
    await press(' ', {}, 'button'),
    await press(' ', {}, 'vscode-button'),
  ];
  for (const modifier of ['ctrlKey', 'metaKey', 'altKey']) taken.push(await press('r', { [modifier]: true }));
  for (const tag of ['input', 'select', 'vscode-text-field']) taken.push(await press('r', {}, tag));
  await press('r', { defaultPrevented: true });
  expect([taken.includes(true), view.asked(), pictureOf(view.state).step]).toEqual([false, [], 0]);
});

test('Escape closes Explain, then clears the selection, and then leaves the replay', async () => {
  const { view, press } = await bench();
  view.conductor.goToStep(3);
  view.conductor.explain(NEW_POD);
  const seen = [];
  for (let presses = 0; presses < 3; presses++) {
    await press('Escape');
    seen.push([view.state.isExplained, view.state.subject.kind]);
  }
  expect(seen).toEqual(['object', 'step', 'cluster-now'].map((kind) => [false, kind]));
});

test.each([
  [{ altKey: true }, true],
  [{ altKey: true, ctrlKey: true }, true],
  [{ ctrlKey: true }, false],
  [{ altKey: true, metaKey: true }, false],
])('a bracket with %j goes to a bookmark: %s', async (modifiers, isHandled) => {
  const { press } = await bench();
  expect(await press('[', modifiers)).toBe(isHandled);
});
