// Tests the words for the difference between two revisions.
import { expect, test } from 'vitest';
import { templateChanges } from './template-changes.ts';

const template = (container: object, metadata = {}, ...others: readonly object[]): never =>
  ({ metadata, spec: { containers: [{ name: 'web', image: 'nginx:1.27', ...container }, ...others] } }) as never;
const mode = (value: string): object => ({ env: [{ name: 'MODE', value }] });

test.each([
  [
    'image: nginx:1.28 → nginx:1.27 · env MODE: a → b',
    template({ ...mode('a'), image: 'nginx:1.28' }),
    template(mode('b')),
  ],
  ['removes env MODE', template(mode('a')), template({})],
  ['adds resources.limits.cpu: 1', template({}), template({ resources: { limits: { cpu: '1' } } })],
  ['adds log’s image: busybox', template({}), template({}, {}, { name: 'log', image: 'busybox' })],
  [
    'removes args[0] · removes args[1] · removes args[2] · 1 more',
    template({ args: ['a', 'b', 'c', 'd'] }),
    template({}),
  ],
  [
    'only the time of the last restart differs',
    template({}, { annotations: { 'kubectl.kubernetes.io/restartedAt': 'x' } }),
    template({}),
  ],
])('says "%s"', (expected, present, wanted) => {
  expect(templateChanges(present, wanted)).toBe(expected);
});
