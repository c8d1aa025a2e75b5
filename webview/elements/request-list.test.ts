// Tests the list of past requests: its rows, the search while the user types, and the keys.
import { html } from 'lit';
import { expect, test } from 'vitest';
import type { PastRequest } from '../../lab-cluster/index.ts';
import { click, draw, enter, find, focused, pass, press, texts } from '../testing/browser.ts';
import { type Answers, connect, type View } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import { smallScene } from '../testing/pictures.ts';

function request(span: number, part: Partial<PastRequest> = {}): PastRequest {
  const what = { verb: 'create', object: 'pods/default/web', title: 'Pod web' };
  return {
    span,
    timeUs: 61_234_000,
    who: 'You',
    user: 'admin',
    ...what,
    code: 201,
    result: 'done',
    firstCause: '',
    ...part,
  };
}

const show = ({ conductor }: View, search = '', news = '') =>
  draw(html`<kl-requests .conductor=${conductor} .search=${search} .news=${news}></kl-requests>`);

async function open(requests: NonNullable<Answers['requests']>): Promise<View> {
  const view = await connect(smallScene, { answers: { requests } });
  view.conductor.showRequests();
  await show(view);
  await pass(120);
  view.asked();
  return view;
}

test('a row says who asked for what, with which result, and what caused it', async () => {
  const rows = [
    request(1),
    request(2, {
      who: 'kubelet on node-1',
      verb: 'delete',
      object: 'pods/shop/web',
      firstCause: 'You deleted web-7d9f8c6b5-x2kqp',
    }),
    request(3, {
      verb: 'delete',
      object: 'nodes/node-1',
      title: 'Node node-1',
      result: 'rejected',
      code: 403,
      user: '',
    }),
    request(4, { who: 'kubelet on node-1', result: 'pending', code: 0 }),
  ];
  const view = await connect(smallScene, { answers: { requests: ({ search }) => (search === '' ? rows : []) } });
  const story = new Story();
  await show(view);
  story.changes('before the answer', '.requests');
  await pass(120);
  story.changes('four requests', '.requests');
  await show(view, 'nothing');
  await pass(120);
  story.changes('no request', '.requests');
  await story.matches(import.meta.dirname, 'requests');
});

test('says that a list of 100 has only the newest requests', async () => {
  await open(({ limit }) => Array.from({ length: limit }, (_, index) => request(index)));
  expect(texts('[role=status]')[0]).toMatch(/^The newest 100 requests\. Add/);
});

test('searches once the user has stopped typing, and ignores the answer to an earlier search', async () => {
  const slowly = (search: string) =>
    new Promise((resolve) => setTimeout(() => resolve([request(1, { title: search })]), search === 'w' ? 500 : 0));
  const view = await open(({ search }) => slowly(search));
  for (const [search, ms] of [
    ['w', 120],
    ['we', 100],
    ['web', 600],
  ] as const) {
    await enter('input', search, 'input');
    await show(view, view.state.requestSearch);
    await pass(ms);
    expect(view.state.requestSearch).toBe(search);
  }
  expect(view.asked('requests')).toEqual(['w', 'web'].map((search) => `requests {"search":"${search}","limit":100}`));
  expect(texts('.request-text')).toEqual(['You: create web']);
});

test('loads new requests after 2 s, but not while the user is in the list or after it was closed', async () => {
  const view = await open(() => [request(1)]);
  // happy-dom does not know :focus-within.
  const list = find('kl-requests');
  const query = list.querySelector.bind(list);
  list.querySelector = (selector: string) =>
    selector.includes(':focus-within') ? (document.activeElement?.closest('ol') ?? null) : query(selector);
  const loads = async (news: string, ms: number) => (
    await show(view, '', news), await pass(ms), view.asked('requests').length
  );
  expect([await loads('a', 1000), await loads('b', 1000), await loads('b', 5000)]).toEqual([0, 1, 0]);
  await press('ArrowDown');
  expect(await loads('c', 5000)).toBe(0);
  await press('ArrowUp');
  expect(await loads('c', 2000)).toBe(1);
  await show(view, '', 'd');
  await draw('');
  await pass(2000);
  expect(view.asked('requests')).toEqual([]);
});

test('the arrow keys move between the field and the rows, and Enter in the field opens the first trace', async () => {
  const view = await open(() => [request(6, { who: 'First' }), request(11, { who: 'Second' })]);
  const seen = [focused()];
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'ArrowUp']) {
    expect(await press(key)).toBe(true);
    seen.push(focused());
  }
  expect(seen.map((text) => text.split(':')[0])).toEqual([
    'Search past requests',
    'First',
    'Second',
    'Second',
    'First',
  ]);
  expect([await press('Enter'), await press('a'), view.asked('episode')]).toEqual([false, false, []]);
  await click(find('li:last-child button'));
  await press('ArrowUp');
  expect([await press('a'), await press('Enter')]).toEqual([false, true]);
  expect(view.asked('episode')).toEqual([11, 6].map((root) => `episode {"root":${root},"limit":600}`));
});

test('selects the last search when it opens, and Escape closes it', async () => {
  const view = await connect(smallScene);
  view.conductor.showRequests('web');
  await show(view, 'web');
  expect([find<HTMLInputElement>('input').selectionStart, find<HTMLInputElement>('input').selectionEnd]).toEqual([
    0, 3,
  ]);
  await press('Escape');
  expect(view.state).toMatchObject({ levels: [], requestSearch: 'web' });
});
