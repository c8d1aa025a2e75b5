// Lists the steps of a window that is reloaded.
import { keptCluster, keptLesson } from './kept-cluster.ts';
import type { Step } from './step.ts';

export const keepAndDebug: readonly Step[] = [...keptCluster, ...keptLesson];
