// Tests what the view says and draws about broken links and assumptions.
import { expect, test } from 'vitest';
import type { AssumptionRow, ClusterPicture, ProblemRow } from '../../lab-cluster/index.ts';
import { texts, values } from '../testing/browser.ts';
import { openView, withPicture } from '../testing/open-view.ts';
import * as the from '../testing/pictures.ts';
import { noticesOf } from '../stories/notices/notices.ts';
import { troubledTabs } from './current-problem.ts';
import { captionOf } from './subject.ts';
import { problemText } from './verdicts.ts';
import type { ViewState } from './view-state.ts';

const link: ProblemRow = {
  object: 'services/shop/web',
  title: 'Service web',
  mistake: 'selector-matches-nothing',
  path: ['spec', 'ports', 0, 'targetPort'],
  state: 'has no endpoints',
  because: 'no pod has app=wbe',
  repair: 'Set app to web.',
  isNew: false,
};
const ofWorkload = {
  ...link,
  object: the.WEB,
  title: 'Deployment web',
  state: 'cannot start',
  because: 'ConfigMap a is missing',
};
const assumption: AssumptionRow = {
  object: the.WEB,
  title: 'Deployment web',
  texts: ['The image starts.'],
  next: 'Describe it.',
};
const assumedLoop = the.loop('web', 2, 2, { isAssumed: true });
const CALM = 'The cluster has what you asked for.';

function headline(rows: Partial<ClusterPicture>, rest: Partial<ViewState> = {}): string {
  const { icon, tone, text } = captionOf(the.stateWith(rows, rest));
  return `${icon} ${tone}: ${text.replaceAll('**', '')}`;
}

test.each<[string, Partial<ClusterPicture>, string]>([
  ['nothing special', {}, `check ok: web is ready. ${CALM}`],
  ['a broken link', { problems: [link] }, 'warning bad: Service web has no endpoints: no pod has app=wbe.'],
  [
    'a link that has just broken',
    { problems: [{ ...link, isNew: true }] },
    'clock : So far, Service web has no endpoints.',
  ],
  [
    'Services whose workloads have no pods',
    { services: [the.service('a', 0), the.service('b', 0), { ...the.service('c', 0), type: 'ExternalName' }] },
    'balancer : web is ready. Service a and 1 more have no ready endpoints.',
  ],
  [
    'an assumed workload',
    { loops: [assumedLoop], assumptions: [assumption] },
    'assumed : web is ready, but that is assumed.',
  ],
  [
    'one assumed workload of two',
    { loops: [assumedLoop, the.loop('db', 1, 1)], assumptions: [assumption] },
    'assumed : Both workloads are ready, 1 of them assumed.',
  ],
  [
    'an assumed object without pods',
    { assumptions: [{ ...assumption, object: 'ingresses/shop/door', title: 'Ingress door' }] },
    'assumed : web is ready. Ingress door is only assumed to work.',
  ],
  [
    'an assumed part of the cluster',
    { assumptions: [{ ...assumption, object: 'pods/kube-system/a' }] },
    `check ok: web is ready. ${CALM}`,
  ],
])('the headline for %s', (_, rows, expected) => {
  expect(headline(rows)).toBe(expected);
});

test('a broken link counts as a problem, names its field, and leads to its line if that is known', () => {
  const source = { object: link.object, file: 'shop.yaml' };
  const state = the.stateWith({ problems: [link, ofWorkload] }, { sources: [source] });
  expect(captionOf(state)).toMatchObject({
    problem: { index: 0, of: 2 },
    saw: '`spec.ports[0].targetPort`',
    decided: 'Set app to web.',
    repair: { source: undefined },
  });
  const faultyLines = { 'services/shop/web spec.ports.0.targetPort': 24 };
  expect(captionOf({ ...state, faultyLines }).repair).toEqual({ object: link.object, source, line: 24 });
});

test('a problem that follows from another one is not counted', () => {
  const notices = noticesOf(the.stateWith({ problems: [{ ...ofWorkload, follows: link.object }, link] }));
  expect(notices.map(({ object }) => object)).toEqual([link.object]);
});

test('the past names the broken links of its time', () => {
  expect(
    headline({ problems: [link] }, { subject: { kind: 'cluster-past', timeUs: 0 }, cursor: { at: 'past', timeUs: 0 } }),
  ).toMatch(/ It had 1 problem\. Service web has no endpoints: /);
});

test('pods and the text view have words for both verdicts, and a drill hides only the broken links', async () => {
  const pods = [the.webPod('a', 'node-1')].map((row) => ({ ...row, isAssumed: true as const }));
  const rows = { pods, loops: [assumedLoop, the.loop('db', 1, 1)], assumptions: [assumption] };
  const problems = [{ ...ofWorkload, object: 'deployments/shop/db', title: 'Deployment db' }, link];
  const view = await openView(withPicture(the.smallScene, { ...rows, problems }));
  expect(values('kl-architecture [aria-label]', 'aria-label').join()).toContain('1 of 1 container ready, assumed');
  view.conductor.setTextView(true);
  await view.editorState({ lesson: undefined });
  expect(texts('.text-view h2')).toEqual(expect.arrayContaining(['Problems', 'Assumed']));
  await view.editorState({ lesson: { place: '', title: '', hidesCauses: true } });
  expect(texts('main').join()).not.toMatch(/ConfigMap a|no endpoints|cannot start|Problems/);
  expect([texts('.text-view h2').includes('Assumed'), noticesOf(view.state)]).toEqual([true, []]);
});

test('an open question hides the mark on the tab with a problem', () => {
  const tabsWith = (hidesAnswer: boolean) =>
    troubledTabs(
      the.stateWith({ problems: [link] }, { lesson: { place: '', title: '', hidesCauses: false, hidesAnswer } }),
    );
  expect([tabsWith(false), tabsWith(true)]).toEqual([['application'], []]);
});

test("two asterisks in a user's text stay in the sentence about a broken link", () => {
  const pieces = problemText({ ...link, because: 'the path /api/** is no pattern' }).split('**');
  expect(pieces.map((piece) => piece.replaceAll('\u2060', ''))).toEqual([
    '',
    'Service web',
    ' has no endpoints: the path /api/** is no pattern.',
  ]);
});
