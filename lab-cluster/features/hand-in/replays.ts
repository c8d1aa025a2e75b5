// The code that replays a learner's work. The build gives it a file of its own, which `load-replays.ts` loads.
import { forkWork } from './fork-work.ts';

export const replays = { forkWork } as const;
