// Tests in which of the learner's files a repair is shown.
import { expect, test } from 'vitest';
import { partOf } from './repair-diff.ts';

test.each([
  ['{ name: app, namespace: prod }', 'app.yaml'],
  ['{ name: app }', 'app.yaml'],
  ['{ name: app, namespace: test }', 'ConfigMap app'],
])('with the metadata %s in the file, a repair in the namespace prod is shown in %s', (metadata, title) => {
  const before = { kind: 'ConfigMap', metadata: { name: 'app', namespace: 'prod' }, data: { mode: 'slow' } };
  const edits = [{ path: ['data', 'mode'], from: 'slow', to: 'fast' }];
  const files = { '/root/app.yaml': `kind: ConfigMap\nmetadata: ${metadata}\ndata: { mode: slow }\n` };
  expect(
    partOf({ type: 'object', key: 'configmaps/prod/app', title: 'ConfigMap app', before, edits }, files).title,
  ).toBe(title);
});
