// Tests when the tab shows the cause of a failure, and what it says about the cluster.
import { beforeEach, expect, test } from 'vitest';
import { draw, openBrowser, texts } from '../testing/browser.ts';
import { PageFrame } from './content/page-frame.ts';
import type { PageAnswer, Surroundings } from './protocol.ts';
import { Visit } from './visit/visit.ts';

const cause = { blames: 'application', sentence: ['<i>web</i> is closed'] };
const path = { calls: [{ pods: [], answer: { kind: 'refused' } }], failure: { cause } };
const refused = { url: 'http://shop/', walk: { hops: [], flow: { path } }, offer: 'showPath' } as unknown as PageAnswer;

beforeEach(() => void openBrowser());

async function show(given: Partial<Surroundings>, act?: (visit: Visit) => void, answer = refused): Promise<void> {
  // Lit needs the browser when it loads.
  const { appPage } = await import('./page.ts');
  const ignore = (): void => undefined;
  const visit = new Visit(
    async () => answer,
    { object: '', label: '', detail: '', canOpen: true, request: {} },
    ignore,
  );
  await visit.go({});
  act?.(visit);
  const surroundings: Surroundings = { cluster: 'running', hasRealBrowser: false, ...given };
  await draw(appPage({ visit, surroundings, frame: new PageFrame(ignore), post: ignore }));
}

test('the cause is shown as text, with a link to the path', async () => {
  await show({});
  expect(texts('.cause .sentence, .cause button')).toEqual(['<i>web</i> is closed', 'Load again']);
  expect(texts('.status, .link')).toEqual(['Refused', 'Show the path']);
});

test('the answer in a drill has no link to its path', async () => {
  const walk = { hops: [], flow: { path: { ...path, failure: undefined } } };
  await show({}, undefined, { url: refused.url, walk } as unknown as PageAnswer);
  expect(texts('.status, .link')).toEqual(['Refused']);
});

test('after a rewind, an answer has neither its cause nor its path', async () => {
  await show({}, (visit) => visit.noteOtherHistory());
  expect(texts('.cause, .link, .note button')).toEqual(['Load again']);
});

test.each([
  ['paused', 'Resume'],
  ['stopped', 'Start'],
] as const)('a request to a %s cluster offers %s', async (cluster, label) => {
  await show({ cluster }, (visit) => void visit.reload());
  expect(texts('.note button')).toEqual([label]);
});

test('a 404 is failing, as in the pictures', async () => {
  const response = { status: 404, reason: 'Not Found', headers: [], body: '', isComplete: true };
  await show({}, undefined, { ...refused, response } as unknown as PageAnswer);
  expect(texts('.status.failed')).toEqual([expect.stringContaining('404')]);
});
