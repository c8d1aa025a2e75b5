// Tests what the card of a folder's result says and offers, and the ways to it and back.
import { expect, test } from 'vitest';
import type { ClusterPicture, ProblemRow } from '../../lab-cluster/index.ts';
import type { ProjectResult, ResultFinding } from '../../lab-cluster/pictures/result-types.ts';
import type { FolderResult } from '../protocol.ts';
import { button, click, pass, texts } from '../testing/browser.ts';
import { openView, type ViewOptions, withPicture } from '../testing/open-view.ts';
import { smallScene, walkOf } from '../testing/pictures.ts';

const entrance = {
  object: 'ingresses/shop/web',
  label: 'shop.example/',
  detail: 'web',
  canOpen: true,
  request: { path: '/' },
};
const healthy: ProjectResult = {
  outcome: 'passed',
  title: 'The wiring holds',
  workloads: { up: 1, all: 1, names: [] },
  addresses: [{ entrance, text: 'http://shop.example/', note: '', isBroken: false }],
  findings: [],
  needs: [{ label: 'Routing', texts: ['an ingress controller of the class `nginx`'] }],
  caveats: ['ingress-nginx was retired.'],
  assumedImages: ['shop/web:1'],
  assumptions: [],
  leftOut: [],
};
const mistake: ResultFinding = {
  type: 'mistake',
  name: 'selector-matches-nothing',
  text: 'Service web has no endpoints: no pod has the label app=<b>wbe</b>.',
  advice: 'Correct the selector',
  places: [{ path: '/app/web.yaml', file: 'web.yaml', line: 7, columns: [4, 12] }],
  objects: [{ kind: 'Service', namespace: 'shop', name: 'web' }],
};
const fix = {
  title: 'Correct the selector',
  path: '/app/web.yaml',
  line: 7,
  before: ['    app: wbe'],
  after: ['    app: web'],
};
const question: ResultFinding = { ...mistake, type: 'limit', need: { key: 'Secret/shop/db', root: '/app' } };
const problem: ProblemRow = {
  object: 'services/shop/web',
  title: 'Service web',
  mistake: mistake.name,
  path: ['spec', 'selector'],
  state: 'has no endpoints',
  because: 'no pod has its label',
  repair: '',
  isNew: false,
};

function folderWith(part: Partial<ProjectResult>, isOutdated = false): FolderResult {
  return {
    title: 'k8s/',
    command: 'kubelab try k8s',
    cluster: [],
    isOutdated,
    state: { type: 'done', result: { ...healthy, ...part } },
  };
}

async function open(result: FolderResult, rows: Partial<ClusterPicture> = {}, options: ViewOptions = {}) {
  const view = await openView(withPicture(smallScene, rows), { width: 510, height: 660, tab: 'none', ...options });
  await view.editorState({ result });
  if (options.saved === undefined) await view.receive({ type: 'showResult' });
  view.sent();
  return view;
}

const sentence = () => texts('.card-sentence')[0];
const blueButtons = () => texts('.card .primary');

test('without findings, Open has the blue button, and the card names the retired controller and the assumed image', async () => {
  const view = await open(folderWith({}));
  expect([sentence(), blueButtons()]).toEqual(['The wiring holds. We found no mistakes.', ['Open']]);
  expect(texts('.report-body').join()).toMatch(/must provide.*ingress-nginx was retired.*can’t run shop\/web:1/s);
  await click(button('Open'));
  expect(view.sent()).toEqual([{ type: 'enter', command: 'openApp', object: entrance.object, entrance }]);
  await view.editorState({ waitingToOpen: 'Waiting for the pods of web to start…' });
  expect(texts('.card [role=status]').join()).toContain('Waiting for the pods of web');
});

test.each([
  ['a certain fix', { ...mistake, fix }, 'Fix and apply', { do: 'fix', finding: 0 }],
  ['no certain fix', mistake, 'Go to line', { do: 'showLine', finding: 0, place: 0 }],
])(
  'a mistake with %s has the blue button, and appears once although the cluster has it too',
  async (_, finding, label, action) => {
    const view = await open(folderWith({ outcome: 'failed', findings: [finding] }), { problems: [problem] });
    expect([sentence(), blueButtons()]).toEqual(['Broken: we found one mistake.', [label]]);
    expect(texts('.report-part:is(.mistake,.live)')).toEqual([expect.stringContaining('app=<b>wbe</b>')]);
    await click(button(label));
    expect(view.sent()).toEqual([{ type: 'resultAction', action }]);
  },
);

test.each<[string, Partial<ProjectResult>, readonly ProblemRow[], string]>([
  [
    'one warning',
    { findings: [{ ...mistake, type: 'warning' }] },
    [problem],
    'The wiring holds, but one warning needs a look.',
  ],
  ['a problem that only the cluster has', {}, [problem], 'Something in your cluster isn’t working right now.'],
  [
    'two questions',
    { outcome: 'not-judged', findings: [question, question] },
    [],
    '2 open questions need your answer.',
  ],
  ['two mistakes', { findings: [mistake, mistake] }, [], 'Broken: we found 2 mistakes.'],
])('with %s, the sentence does not say that all is well', async (_, part, problems, expected) => {
  await open(folderWith(part), { problems });
  expect(sentence()).toBe(expected);
});

test('a question about a need has the blue button "My cluster has it"', async () => {
  const view = await open(folderWith({ outcome: 'not-judged', findings: [question] }));
  expect(sentence()).toBe('One open question needs your answer.');
  expect(blueButtons()).toEqual(['My cluster has it']);
  await click(button('My cluster has it'));
  expect(view.sent()).toEqual([{ type: 'resultAction', action: { do: 'confirm', finding: 0 } }]);
});

test('after an edit it offers Apply again, and no longer the fix', async () => {
  const view = await open(folderWith({ findings: [{ ...mistake, fix }] }, true));
  expect([sentence(), texts('.report-button')]).toEqual(['Your files have changed.', ['Apply again', 'Open']]);
  await click(button('Apply again'));
  expect(view.sent()).toEqual([{ type: 'resultAction', action: { do: 'applyAgain' } }]);
});

test('once a workload is deleted, it offers Apply again, and no longer Open', async () => {
  await open({ ...folderWith({}), isDeleted: true });
  expect([sentence(), texts('.report-button')]).toEqual([
    'Your app, or a part of it, is no longer in the cluster.',
    ['Apply again'],
  ]);
});

test('Back leads from a selection to the result, and the resting card leads there again', async () => {
  const view = await open(folderWith({}));
  view.conductor.selectObject('deployments/shop/web');
  await pass(100);
  expect(texts('.trail .crumb')).toEqual(['Application', 'Folder k8s']);
  await click(button('Back'));
  expect(sentence()).toContain('We found no mistakes');
  await click(button('Back'));
  await click(button('Result of k8s/'));
  expect(sentence()).toContain('We found no mistakes');
});

test('a page that is loaded again returns to the result', async () => {
  await open(folderWith({}), {}, { saved: { showsResult: true } });
  expect(sentence()).toContain('We found no mistakes');
});

test.each([
  [true, 'Your request got through to a pod of web, on port 3000.'],
  [false, 'The wiring holds. We found no mistakes.'],
])('a page that is loaded again shows the known route only if it did before: %s', async (showsKnown, expected) => {
  const view = await open(folderWith({}), {}, { saved: { showsResult: true, showsKnown } });
  const route = { workload: 'web', image: 'shop/web:1', port: 3000, hops: [], databases: [] };
  await view.editorState({ known: { title: 'web', route, lines: { hops: [], databases: [] }, walk: walkOf([]) } });
  expect(sentence()).toBe(expected);
});
