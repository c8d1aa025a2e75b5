// Loads the code of mock exams. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { exams } from './exams.ts';

export function loadExams(): typeof exams {
  return exams;
}
