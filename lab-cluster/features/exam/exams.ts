// The code that runs mock exams. The build gives it a file of its own, and `load-exams.ts` loads that file when an exam
// starts.
import { createSitting, ExamRun } from './exam-run.ts';

export const exams = { createSitting, ExamRun } as const;
