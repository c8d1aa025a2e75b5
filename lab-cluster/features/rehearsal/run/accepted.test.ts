// Tests which flags and comments accept a finding.
import { expect, test } from 'vitest';
import { Release } from '../../../manifests/project/release.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';

const LINES = [
  '{ apiVersion: v1, kind: Secret, metadata: { name: a } }',
  '---',
  'apiVersion: policy/v1',
  'kind: PodDisruptionBudget',
  'spec:',
  '  minAvailable: 2',
  'metadata: { name: web }',
];
const finding = {
  name: 'strict-budget',
  object: { kind: 'PodDisruptionBudget', namespace: 'default', name: 'web' },
  field: ['spec', 'minAvailable'],
};

test.each([
  ['kubelab-ignore-file: budget-allows-no-eviction -- drained by hand', 0, true],
  ['kubelab-ignore-file: no-budget', 0, false],
  ['kubelab-ignore-document: strict-budget', 0, false],
  ['kubelab-ignore-document: strict-budget', 2, true],
  ['kubelab-ignore: strict-budget', 3, false],
  ['kubelab-ignore: strict-budget', 4, true],
  ['kubelab-ignore: strict-budget', 5, true],
  ['kubelab-ignore: strict-budget', 6, false],
  ['strict-budget', 5, false],
])('# %s in line %i: %s', (comment, line, expected) => {
  const release = new Release(
    [{ path: 'app.yaml', text: LINES.with(line, `${LINES[line]} # ${comment}`).join('\n') }],
    'default',
  );
  expect(isAccepted(finding, { release, ignored: ['strict-budget:a'] })).toBe(expected);
  expect(isAccepted(finding, { release, ignored: ['budget-allows-no-eviction:web'] })).toBe(true);
  expect(isAccepted({ ...finding, object: undefined }, { release, ignored: [] })).toBe(false);
});
