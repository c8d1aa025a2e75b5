// In a picture with hardly any free space, a broken link still has its rate and a label that points at it.
import { expect, test } from 'vitest';
import type { Problem } from '../diagram-types.ts';
import { overlaps } from '../layout/boxes.ts';
import { layOut } from '../layout/lay-out.ts';
import { BOUTIQUE, diagramFor, keyOf, ROOMS } from '../layout/testing.ts';
import { lineKey } from '../line-key.ts';
import { audit } from './audit.ts';
import { paint } from './paint.ts';

const [service, entrance] = [keyOf('services/cartservice'), keyOf('services/frontend-external')];
const problem: Problem = {
  key: 'selector',
  object: service,
  path: ['spec', 'selector'],
  line: lineKey(service, keyOf('cartservice')),
  namespace: 'default',
  title: 'The selector matches no pod.',
  wrong: { label: 'Selector', value: 'app=cart' },
  near: { label: '1 pod', value: 'app=cartservice' },
  sentence: '',
  repair: '',
};
const diagram = { ...diagramFor([...BOUTIQUE, 'frontend > services/assistant']), problems: [problem] };
const traffic = {
  [lineKey('outside', entrance)]: { total: 600, failed: 0, perSecond: 10, failure: '' },
  [lineKey(keyOf('frontend'), service)]: { total: 600, failed: 450, perSecond: 10, failure: 'refused' },
};
const parts = paint({
  diagram,
  traffic,
  layout: layOut(diagram, ROOMS[0]),
  measure: ROOMS[0].measure,
  currentProblem: problem.key,
});
const textsOf = (key: string) =>
  parts.filter((part) => part.key.startsWith(key)).map(({ texts }) => texts.map(({ text }) => text));

test('the rates of the entrance and of the failing call stand beside their Services', () => {
  expect(textsOf('rate')).toEqual([['10/s'], ['10/s', '75 %', 'fail']]);
  expect(audit(parts)).toEqual([]);
});

test('the label points at a call that is red from there to the cross', () => {
  expect(textsOf('note')).toEqual([['The selector matches no pod']]);
  const leader = parts.find(({ role }) => role === 'note')?.solids.slice(1) ?? [];
  const call = parts.find(({ key }) => key === `line ${lineKey(keyOf('checkoutservice'), service)}`);
  expect(call?.solids.some((segment) => leader.some((box) => overlaps(box, segment)))).toBe(true);
  expect([...new Set(call?.markup.match(/ks-\w+/g))]).toEqual(['ks-bad']);
});
