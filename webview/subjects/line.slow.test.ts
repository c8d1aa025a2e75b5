// Tests the card and the picture for the line under the cursor.
import { expect, test } from 'vitest';
import type { Scene } from '../dev/scene.ts';
import type { CursorLine, LineField } from '../line-protocol.ts';
import { button, click, find, pass, press, texts } from '../testing/browser.ts';
import { type Answers, openView, type View } from '../testing/open-view.ts';
import { brokenShop, DB, shop, shopScene } from '../testing/shop.ts';

const place = { uri: 'file:///db.yaml', file: 'db.yaml' };
const selector: LineField = {
  kind: 'Service',
  name: 'db',
  path: ['spec', 'selector', 'app'],
  card: 'Service db sends its requests to the ready pods that have the label app=**db**.',
  actors: ['endpointslice-controller', 'ingress-controller'],
  part: 'labels',
  partners: [
    { ...place, number: 13, role: 'label', object: 'deployments/shop/db', title: 'Deployment db' },
    { uri: 'file:///old.yaml', file: 'old.yaml', number: 7, role: 'label', object: 'pods/shop/old', title: 'Pod old' },
  ],
};
const line: CursorLine = { ...place, number: 28, object: DB, field: selector };

async function open(scene: Scene, answers: Answers = { stepOfField: () => null }): Promise<View> {
  const view = await openView(scene, { tab: 'application', width: 1400, answers });
  await import('../application/application-element.ts');
  await pass();
  return view;
}

const plain = (selector: string) => texts(selector).map((text) => text.replaceAll('\u2060', '').replace(/\s+/g, ' '));
const sentence = () => plain('.card-sentence')[0];
const isLit = () => (document.querySelector('[data-part="lit"]')?.children.length ?? 0) > 0;

test('the card explains the line, links to its partners, and gives way when the cursor leaves', async () => {
  const view = await open(shopScene(shop));
  const resting = sentence();
  await view.receive({ type: 'explainLine', line });
  expect([sentence(), texts('.card-sentence b'), isLit()]).toEqual([selector.card, ['db'], true]);
  expect(plain('.card dd')).toEqual([
    'the label in Deployment db, line 13; the label in Pod old, old.yaml, line 7',
    'the EndpointSlice controller, and then the Ingress controller',
  ]);
  view.sent();
  await click(find('.card .evidence-link'));
  expect(view.sent()).toEqual([{ type: 'showLine', uri: place.uri, number: 13 }]);
  await view.receive({ type: 'explainLine' });
  expect([sentence(), isLit()]).toEqual([resting, false]);
});

test('Esc brings the usual card back, and lets the editor drop its marks', async () => {
  const view = await open(shopScene(shop));
  await view.receive({ type: 'explainLine', line });
  view.sent();
  await press('Escape');
  expect(view.state.subject.kind).toBe('cluster-now');
  expect(view.sent()).toEqual([{ type: 'endLine', uri: place.uri, number: 28 }]);
});

test('a problem of the file or of the cluster comes before the explanation', async () => {
  const view = await open(shopScene(brokenShop));
  await view.receive({ type: 'explainLine', line });
  expect(sentence()).toMatch(/^In the cluster, Service db has no endpoints: no pod has the label app=bd/);
  await view.receive({
    type: 'explainLine',
    line: { ...line, problem: { message: 'It matches no pod.', isError: false } },
  });
  expect([sentence(), plain('.card-note')]).toEqual(['It matches no pod.', [selector.card]]);
});

test('Watch It Happen appears only if a replay has used the field', async () => {
  const view = await open(shopScene(shop), {
    stepOfField: ({ object }) => (object === DB ? { root: 7, step: 2 } : null),
  });
  await view.receive({ type: 'explainLine', line: { ...line, object: 'services/shop/new' } });
  expect(texts('.main-button')).toEqual([]);
  await view.receive({ type: 'explainLine', line });
  view.asked('flow');
  await click(button('Watch It Happen'));
  expect(view.asked('flow')).toEqual([expect.stringContaining('7')]);
});

test.each<[string, (view: View) => unknown]>([
  ['the past', ({ conductor }) => conductor.lookAt(1)],
  ['the legend', ({ conductor }) => conductor.showLegend()],
  ['a drill', (view) => view.editorState({ lesson: { place: 'Drill', title: 'Drill', hidesCauses: true } })],
])('the cursor does not replace %s', async (_, act) => {
  const view = await open(shopScene(shop));
  await act(view);
  await pass();
  const { subject, levels } = view.state;
  await view.receive({ type: 'explainLine', line });
  expect([view.state.subject, view.state.levels, isLit()]).toEqual([subject, levels, false]);
});
