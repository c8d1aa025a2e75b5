// Lists the steps of a window that is reloaded, and whose cluster is debugged.
import { debugging } from './debugging.ts';
import { keptCluster, keptPast, leftLesson } from './saved-cluster.ts';
import { sharedSession } from './shared-session.ts';
import type { Step } from './step.ts';

export const keepAndDebug: readonly Step[] = [...keptCluster, ...debugging, ...keptPast, leftLesson, ...sharedSession];
