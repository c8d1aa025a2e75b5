// Checks how texts are fitted, and that the audit finds those that are not.
import { expect, test } from 'vitest';
import { boxAt } from '../../paint/geometry.ts';
import { Canvas } from './canvas.ts';
import { auditBox } from './testing.ts';

const room = { width: 500, height: 200, measure: (text: string) => text.length * 10 };

test('takes the longest wording that fits, and shortens only the last one', () => {
  const canvas = new Canvas(room);
  expect([120, 100, 40].map((width) => canvas.fit(['not started', 'waiting'], width))).toEqual([
    'not started',
    'waiting',
    'wai…',
  ]);
  expect(canvas.fit('/var/lib/postgresql/data', 110, { cut: 'middle' })).toBe('/var…l/data');
  expect(canvas.wrap('no acme/payments:1.2', 100, 3)).toEqual(['no acme/', 'payments:', '1.2']);
});

test('a name loses its end, but a pod keeps its random suffix', () => {
  const names = ['my-prometheus-mysql-exporter', 'elasticsearch-x2kqp'];
  expect(names.map((name) => new Canvas(room).fit(name, 160, { cut: 'name' }))).toEqual([
    'my-prometheus-m…',
    'elasticse…-x2kqp',
  ]);
});

test('escapes texts, labels and ids', () => {
  const canvas = new Canvas(room);
  canvas.part({ id: '"><b>', label: '<b>', box: boxAt(0, 0, 50, 20) }, () => canvas.text('<b>', 0, 10, 50));
  expect(canvas.finish().markup).not.toContain('<b>');
});

test('the audit finds texts that overlap, or that leave their box or the picture', () => {
  const canvas = new Canvas(room);
  canvas.text('one', 0, 10, 100);
  canvas.text('two', 20, 15, 100);
  canvas.text('three', 480, 10, 100);
  canvas.part({ id: 'small', label: 'Small', box: boxAt(0, 50, 20, 20) }, () => canvas.text('four', 0, 60, 100));
  expect(auditBox(canvas.finish())).toEqual([
    '"one" overlaps "two"',
    '"three" leaves the picture',
    '"four" leaves its box',
    '"four" crosses the edge of small',
  ]);
});
