// Solves every task of both mock exams. KUBELAB_SEED draws other tasks.
import { SAMPLE_SEED } from '../../../../lab-cluster/testing/slice.ts';
import { test } from '../fixtures.ts';
import { sitExam } from '../sit-exam.ts';

for (const exam of ['CKA', 'CKAD'] as const) {
  test(`a candidate solves every task of a ${exam} mock exam`, async ({ vscode }) => {
    test.slow();
    await sitExam(vscode, { exam, seed: SAMPLE_SEED % 1_000_000, isWhole: true });
  });
}
