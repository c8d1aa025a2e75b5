// The code that replays a learner's work. The build gives it a file of its own, which `load-replays.ts` loads.
import { continueWork } from './continue-work.ts';
import { exampleWork } from './example-work.ts';
import { forkWork } from './fork-work.ts';
import { gradeHandIn } from './grade-hand-in.ts';

export const replays = { continueWork, exampleWork, gradeHandIn, forkWork } as const;
