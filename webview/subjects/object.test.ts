// Tests what the cluster view says about a selected Service that the user's computer reaches.
import { expect, test } from 'vitest';
import { initialData } from '../store/view-data.ts';
import { object } from './object.ts';
import { nothing } from '../dev/rows.ts';

const subject = { kind: 'object', object: 'services/default/web' } as const;
const local = 'http://127.0.0.1:8080';
const view = { ...initialData, localPorts: [{ service: 'default/web', port: 80, address: '198.51.100.1:80', local }] };

test('a Service names its address on this computer', () => {
  const caption = object.caption(subject, view, undefined);
  expect(caption.text).toContain(`is ${local} on this computer.`);
});

test.each([
  [['port 80'], ['Open My App', 'Send Request']],
  [
    ['port 80', 'port 53'],
    ['Open port 80', 'Send to port 80', 'Send to port 53'],
  ],
  [
    ['port 80', 'port 81', 'port 82'],
    ['Open My App…', 'Send Request…'],
  ],
])('the entrances %j have their buttons, except in the past', (labels, expected) => {
  const entrances = labels.map((label) => ({
    object: subject.object,
    label,
    detail: '',
    canOpen: label !== 'port 53',
    request: {},
  }));
  const explanation = { ...nothing, entrances };
  expect(object.caption(subject, view, explanation).links?.map(({ label }) => label)).toEqual(expected);
  expect(object.caption(subject, { ...view, goal: { at: 'past', timeUs: 1 } }, explanation).links).toEqual([]);
});

test('an object without a problem is named once, with what it holds', () => {
  const explanation = { ...nothing, title: 'Secret login', saw: 'It exists.', summary: 'has the key WORD.' };
  expect(object.caption({ kind: 'object', object: 'secrets/default/login' }, view, explanation).text).toBe(
    '**Secret login** has the key WORD.',
  );
});
