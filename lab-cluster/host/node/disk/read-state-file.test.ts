// Tests how a state file and the editor's notes record the release of Kubernetes.
import { expect, test } from 'vitest';
import { INSTALLED_RELEASE } from '../../../index.ts';
import { savedIn } from './past-files.ts';
import { NewerFile, readIntactPart } from './read-state-file.ts';
import { encodeBatch, encodeHead } from './state-format.ts';

function fileWith(kubernetes: string | undefined): Buffer {
  const files = kubernetes === undefined ? {} : { [INSTALLED_RELEASE]: JSON.stringify({ kubernetes }) };
  const about = { batch: 1, term: 1, index: 1, revision: 1, timeUs: 0, starts: 1, leases: { lastId: 0, leases: [] }, files };
  return Buffer.concat([encodeHead({ seed: 1, nodes: 1 }, files), ...encodeBatch(about, [])]);
}

test.each([
  [undefined, 2],
  ['1.36.3', 3],
])('a file with the version %s has format %i, and continues with that version', (kubernetes, format) => {
  const content = fileWith(kubernetes);
  expect(content.toString()).toContain(`"kubelab":${format}`);
  const { saved } = readIntactPart('state', content);
  expect(saved && savedIn('state', saved).options).toEqual({ seed: 1, workers: 1, kubernetes });
});

test('a file with an unknown version counts as newer, and not as damaged', () => {
  expect(() => readIntactPart('state', fileWith('1.99.0'))).toThrow(new NewerFile('state', 'Kubernetes 1.99.0'));
});
