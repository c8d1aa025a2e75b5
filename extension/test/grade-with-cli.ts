// Grades a hand-in as a teacher does, with the built command.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Resolves to what `kubelab grade` prints. Rejects if the file isn't graded or verified. */
export async function gradeWithCli(file: string): Promise<string> {
  return (await promisify(execFile)(process.execPath, ['scripts/start/kubelab.mjs', 'grade', file])).stdout;
}
