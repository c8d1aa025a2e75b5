// Tests which changed values of a remote chart a report may show.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../../clients/rendering/files-in-memory.ts';
import { both, readVersions } from '../versions.ts';
import { fileStep, valuesStep } from './comparison.ts';

const LOGIN = 'apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {word: abc, pin: "7"}';
const versions = readVersions(
  both(() => ({ request: { paths: ['/a'] }, files: filesInMemory({ '/a/login.yaml': LOGIN }) })),
);

test('hides a value that a Secret also has, but not the tag of an image', () => {
  expect(valuesStep(versions, '{word: old, tag: 6}', '{word: abc, tag: 7}')).toBe(': word old → *** and tag 6 → 7');
});

test.each([
  'adminPw: VALUE',
  'extraObjects: [{kind: Secret, stringData: {db: VALUE}}]',
  'manifests: {one: {kind: Secret, data: {db: VALUE}}}',
  'secrets: {tag: VALUE}',
  'args: [--password, VALUE]',
  'args: [-pVALUE]',
])('hides the value in %s', (values) => {
  expect(valuesStep(versions, values.replace('VALUE', 'plum1'), values.replace('VALUE', 'plum2'))).toMatch(
    /^: (?!.*plum)/,
  );
});

test.each(['env: []', 'env: [{name: MODE, value: fast}]'])(
  'hides a password whose variable gives way to %s',
  (next) => {
    expect(valuesStep(versions, 'env: [{name: DB_PASSWORD, value: plum}]', next)).toMatch(/^: (?!.*plum)/);
  },
);

test('hides a single value, whose name it does not know', () => {
  expect(valuesStep(versions, 'plum1', 'plum2')).not.toContain('plum');
});

test('shows no value of a file that is named for secrets', () => {
  const filesOf = (side: string) =>
    filesInMemory({ '/a/values.yaml': `db: ${side}`, '/a/secrets.yaml': `db: ${side}` });
  const own = readVersions(both((side) => ({ request: { paths: ['/a'] }, files: filesOf(side) })));
  expect(['/a/values.yaml', '/a/secrets.yaml'].map((path) => fileStep(own, path))).toEqual([': db before → after', '']);
});

test('shows ordinary values', () => {
  expect(valuesStep(versions, '{args: [--port, 80], auth: {tag: v1}}', '{args: [--port, 81], auth: {tag: v2}}')).toBe(
    ': args[1] 80 → 81 and auth.tag v1 → v2',
  );
});
