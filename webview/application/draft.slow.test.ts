// Tests the draft in the Application picture as a user meets it: its card, its chip, its keys and its secrecy.
import { expect, test } from 'vitest';
import { previewOf } from '../../lab-cluster/manifests/application/diagram/testing.ts';
import type { Draft } from '../../lab-cluster/pictures/draft/draft-types.ts';
import type { Scene } from '../dev/scene.ts';
import { empty } from '../dev/written.ts';
import { button, click, find, pass, texts, values } from '../testing/browser.ts';
import { openView, type View } from '../testing/open-view.ts';
import { DB, shop, shopScene, shopYaml } from '../testing/shop.ts';

const answer = () => texts('.card-sentence')[0];
const card = (object: string) => find<SVGElement>(`g[data-part][data-object="${object}"]`);
const place = { file: 'db.yaml', line: 9 };

function filesWith(selector: string): Draft {
  const diagram = previewOf(shopYaml(selector));
  const problems = diagram.problems.map((problem) => ({ ...problem, place }));
  const fixes = Object.fromEntries(problems.map(({ key }) => [key, 'Change to db']));
  return { title: 'shop/', files: ['db.yaml'], objectCount: 4, diagram: { ...diagram, problems }, fixes };
}

function editOf(selector: string): Draft {
  const rows = [{ title: 'Selector', text: 'changed', place }];
  const objects = [{ key: DB, isNew: false }];
  return { ...filesWith(selector), forecast: { objects, rows, outcome: 'applies', sentence: 'Apply will change db.' } };
}

async function open(scene: Scene): Promise<View> {
  const view = await openView(scene, { tab: 'application', width: 1400 });
  await import('./application-element.ts');
  await pass();
  return view;
}

let count = 0;
const types = (view: View, draft: Draft | undefined) =>
  view.editorState({ draft, draftNews: { count: ++count, isTyped: true } });

test('without a cluster, everything is dashed, and the card applies it or tells of the selected object', async () => {
  const view = await open(empty);
  await types(view, filesWith('db'));
  expect([answer(), texts('.clock-chip')]).toEqual([
    'shop/ describes 4 objects. The picture shows what Apply would add or change.',
    ['Not applied'],
  ]);
  expect(card('deployments/shop/web').innerHTML).toContain('stroke-dasharray="5 4"');
  await click(button('Apply'));
  expect(view.sent()).toEqual([{ type: 'actOnDraft', action: { type: 'apply' } }]);
  await click(card('deployments/shop/web'));
  expect(answer()).toBe('Deployment web is not applied yet: 1 replica.');
});

test('a typed mistake gets a dashed cross and its fix, and no card moves or turns red', async () => {
  const view = await open(shopScene(shop));
  const boxes = () => values('g[data-part][data-object] rect', 'x').slice(0, 3);
  const before = boxes();
  await types(view, editOf('bd'));
  expect([answer(), texts('.clock-chip'), boxes()]).toEqual([
    'After Apply, Service db will have no endpoints: no pod has the label app=bd, but there is app=db.',
    ['Now + your edits'],
    before,
  ]);
  expect(values('[aria-roledescription=cross]', 'aria-label')).toEqual(['After Apply: The selector matches no pod.']);
  expect(card(DB).innerHTML).not.toContain('ks-bad');
  for (const target of [find('.evidence-link'), button('Change to db')]) await click(target);
  expect(view.sent()).toMatchObject([{ action: { type: 'open', ...place } }, { action: { type: 'fix' } }]);
  await types(view, undefined);
  expect([answer(), texts('.clock-chip')]).toEqual(['All 3 workloads are ready.', ['Now']]);
});

test('a keystroke takes the card from a selection, and a newer action takes it only from new objects', async () => {
  const view = await open(shopScene(shop));
  await click(card('deployments/shop/web'));
  await types(view, editOf('db'));
  expect(answer()).toBe('Apply will change db.');
  await view.lab({ newest: 99_999 });
  expect([answer(), texts('.clock-chip')]).toEqual(['Apply will change db.', ['Now + your edits']]);
  const edit = editOf('db');
  await types(view, { ...edit, forecast: edit.forecast && { ...edit.forecast, objects: [{ key: DB, isNew: true }] } });
  await view.lab({ newest: 100_000 });
  expect(answer()).toBe('All 3 workloads are ready.');
});

test('an error in the file takes the place of the forecast of its last valid version', async () => {
  const view = await open(shopScene(shop));
  const notice = 'db.yaml, line 9 has an error, so the picture shows the last valid version.';
  await types(view, { ...editOf('bd'), hasError: true, notice });
  expect([answer(), texts('.main-button')]).toEqual([notice, []]);
});

test('the cursor on an edited line keeps its mistake, or says that it is not applied', async () => {
  const view = await open(shopScene(shop));
  const field = { kind: 'Service', name: 'db', path: ['spec'], card: 'It selects.', actors: [], partners: [] };
  const line = {
    uri: 'file:///db.yaml',
    file: 'db.yaml',
    number: 9,
    object: DB,
    field: { ...field, part: 'labels' },
  } as const;
  await types(view, editOf('bd'));
  await view.receive({ type: 'explainLine', line });
  expect([answer(), texts('.main-button')]).toEqual([expect.stringMatching(/^After Apply/), ['Change to db']]);
  await types(view, editOf('db'));
  await view.receive({ type: 'explainLine', line });
  expect([answer(), texts('.main-button')]).toEqual(['It selects. You haven’t applied this line yet.', ['Apply']]);
});

test('the card claims nothing about files that are too large to check', async () => {
  const view = await open(empty);
  const notice = 'These files have 2500 objects.';
  await types(view, { ...filesWith('db'), diagram: previewOf(''), objectCount: 2500, notice });
  expect(answer()).toBe(notice);
});

test.each([{ hidesCauses: true }, { hidesAnswer: true }])('a lesson with %o shows no draft', async (secret) => {
  const view = await open(shopScene(shop));
  await types(view, editOf('bd'));
  await view.editorState({
    lesson: { place: 'Task 1', title: 'Task', hidesCauses: false, isPageVisible: true, ...secret },
  });
  expect([texts('.clock-chip'), document.body.innerHTML.includes('app=bd')]).toEqual([['Now'], false]);
});
