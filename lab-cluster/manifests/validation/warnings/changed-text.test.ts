// Tests how the change of a What if enters a file that differs from the stored object.
import { expect, test } from 'vitest';
import type { ChangedField } from '../../../pictures/inside/what-if/change-types.ts';
import { changedText, fieldFragment } from './changed-text.ts';

const written = { httpGet: { port: 80 }, periodSeconds: 2 };
const change: ChangedField = {
  object: 'pods/default/web',
  path: ['spec', 'containers', 0, 'readinessProbe'],
  container: 'web',
  before: undefined,
  after: { ...written, httpGet: { port: 80, scheme: 'HTTP' }, failureThreshold: 3 },
  written,
};
const POD = 'spec:\n  containers:\n  - name: logs\n  - name: web # ours\n';
const PROBE = '    readinessProbe:\n      httpGet:\n        port: 80\n      periodSeconds: 2\n';

function after(text: string, own = change): string | undefined {
  const edit = changedText(text, own);
  return edit && text.slice(0, edit.start) + edit.text + text.slice(edit.end);
}

test('finds the container by its name, writes no defaults, and changes nothing twice', () => {
  expect([after(POD), after(POD + PROBE), after(POD.replace('web', 'api'))]).toEqual([
    POD + PROBE,
    POD + PROBE,
    undefined,
  ]);
  expect(after(POD + PROBE, { ...change, after: undefined, written: undefined })).toBe(POD);
});

test('keeps the comments and the written defaults inside a probe', () => {
  const probe = (seconds: number) =>
    `${POD}${PROBE.replace('2', `${seconds} # often`)}      # patient\n      failureThreshold: 3\n`;
  expect(after(probe(9))).toBe(probe(2));
});

test('writes the target of an autoscaler in the version of its file', () => {
  const path = ['spec', 'metrics', 0, 'resource', 'target', 'averageUtilization'];
  const text = 'apiVersion: autoscaling/v1\nspec:\n  targetCPUUtilizationPercentage: 50\n';
  expect(after(text, { ...change, path, container: undefined, after: 70, written: 70 })).toBe(text.replace('50', '70'));
});

test('a copied removal is a patch that names its container', () => {
  expect(fieldFragment({ ...change, written: undefined })).toBe(
    'spec:\n  containers:\n    - name: web\n      readinessProbe: null\n',
  );
});
