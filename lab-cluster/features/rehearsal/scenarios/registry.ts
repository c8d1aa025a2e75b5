// All scenarios, in the order in which they run.
import { drain } from './drain.ts';
import { nodeLoss, zoneLoss } from './power-loss.ts';
import { restart } from './restart.ts';
import { rollout } from './rollout.ts';
import { scale } from './scale.ts';
import { start } from './start.ts';
import { upgrade } from './upgrade.ts';
import type { Scenario } from './scenario.ts';

export const scenarios: readonly Scenario[] = [start, rollout, drain, nodeLoss, zoneLoss, scale, restart, upgrade];
