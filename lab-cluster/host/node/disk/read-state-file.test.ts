// Tests how a state file and the editor's notes record the release of Kubernetes.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { INSTALLED_RELEASE } from '../../../index.ts';
import { savedIn } from './past-files.ts';
import { NewerFile, readIntactPart } from './read-state-file.ts';
import { encodeBatch, encodeHead } from './state-format.ts';

const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-state-'));
const file = path.join(dir, 'state.jsonl');
afterAll(() => rmSync(dir, { recursive: true }));

function writeStateOf(kubernetes: string | undefined): void {
  const files = kubernetes === undefined ? {} : { [INSTALLED_RELEASE]: JSON.stringify({ kubernetes }) };
  const about = {
    batch: 1,
    term: 1,
    index: 1,
    revision: 1,
    timeUs: 0,
    starts: 1,
    leases: { lastId: 0, leases: [] },
    files,
  };
  writeFileSync(file, Buffer.concat([encodeHead({ seed: 1, nodes: 1 }), ...encodeBatch(about, [])]));
}

test.each([undefined, '1.36.3'])('a file with the version %s continues with that version', (kubernetes) => {
  writeStateOf(kubernetes);
  const { saved } = readIntactPart(file);
  expect(saved && savedIn(file, saved).options).toEqual({ seed: 1, workers: 1, kubernetes });
});

test('a file with an unknown version counts as newer, and not as damaged', () => {
  writeStateOf('1.99.0');
  expect(() => readIntactPart(file)).toThrow(new NewerFile(file, 'Kubernetes 1.99.0'));
});
