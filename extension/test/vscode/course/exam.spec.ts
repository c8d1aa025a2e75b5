// Sits a mock exam, whose tasks the seed of the samples draws.
import { SAMPLE_SEED } from '../../../../lab-cluster/testing/slice.ts';
import { test } from '../fixtures.ts';
import { sitExam } from '../sit-exam.ts';

test('a candidate solves three tasks of a mock exam', async ({ vscode }) => {
  await sitExam(vscode, { exam: 'CKA', seed: SAMPLE_SEED % 1_000_000, isWhole: false });
});
